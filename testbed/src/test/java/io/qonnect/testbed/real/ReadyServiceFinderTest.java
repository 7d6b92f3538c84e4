package io.qonnect.testbed.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadyServiceFinderTest {
    private static final JsonNode READY = slice("web", "10.131.18.2", true);

    @Test
    void findsServiceWithReadyEndpoint() {
        assertThat(ReadyServiceFinder.of(List.of(service("web", "10.131.17.5")), List.of(READY)))
                .isEqualTo(Map.of("web.shop", Set.of("10.131.17.5")));
        assertThat(ReadyServiceFinder.of(
                        List.of(service("web", "10.131.17.5")), List.of(slice("web", "10.131.18.2", false))))
                .isEmpty();
        assertThat(ReadyServiceFinder.of(List.of(), List.of(READY))).isEmpty();
    }

    @Test
    void findsReadyPodsOfHeadlessService() {
        assertThat(ReadyServiceFinder.of(
                        List.of(service("web", "None")), List.of(READY, slice("web", "10.131.18.3", false))))
                .isEqualTo(Map.of("web.shop", Set.of("10.131.18.2")));
    }

    private static JsonNode service(String name, String address) {
        return ConfigFiles.json("""
                {"metadata": {"name": "%s", "namespace": "shop"}, "spec": {"clusterIP": "%s"}}
                """.formatted(name, address));
    }

    private static JsonNode slice(String service, String address, boolean ready) {
        return ConfigFiles.json("""
                {"metadata": {"name": "x", "namespace": "shop", "labels": {"kubernetes.io/service-name": "%s"}},
                 "endpoints": [{"addresses": ["%s"], "conditions": {"ready": %s}}]}
                """.formatted(service, address, ready));
    }
}
