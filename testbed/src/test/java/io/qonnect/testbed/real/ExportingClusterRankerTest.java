package io.qonnect.testbed.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.name.ComponentKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportingClusterRankerTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final JsonNode SERVICE = ConfigFiles.json("""
        {"metadata": {"name": "web", "namespace": "shop", "labels": {"qonnect.io/application": "shop", "qonnect.io/component": "web"}}}
        """);

    private final ExportingClusterRanker exported = new ExportingClusterRanker();

    @Test
    void ranksServingClustersFirst() {
        exported.setServingClusters(WEB, List.of("new", "old"));

        assertThat(exported.rankOf(SERVICE, "new")).isZero();
        assertThat(exported.rankOf(SERVICE, "old")).isOne();
        assertThat(exported.rankOf(SERVICE, "other")).isEqualTo(ExportingClusterRanker.LAST);
    }

    @Test
    void exportsOtherServicesEverywhere() {
        exported.setServingClusters(WEB, List.of("a"));

        assertThat(exported.rankOf(ConfigFiles.json("{\"metadata\": {\"name\": \"dns\", \"namespace\": \"x\"}}"), "b"))
                .isZero();
    }
}
