package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LinkObjectKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectivityHintsTest {
    private static final Connectivity MESH =
            new Connectivity(ConnectivityDriverType.ISTIO, "network-1", null, Map.of(), null);

    private static ServedApi serving(LinkObjectKind kind) {
        return new ServedApi("v1.34.3", Map.of(kind.apiVersion(), List.of(kind.kind())), null, null, null, null);
    }

    @Test
    void asksForNoDefinitionThatTheClusterHas() {
        assertThat(ConnectivityHints.definitions(MESH, serving(LinkObjectKind.GATEWAY)))
                .isEmpty();
    }

    @Test
    void namesADefinitionThatIsOrMayBeMissing() {
        assertThat(ConnectivityHints.definitions(MESH, serving(LinkObjectKind.ENDPOINT_SLICE)))
                .isEqualTo(ConnectivityHints.definitions(MESH, null))
                .hasValueSatisfying(hint -> assertThat(hint).contains("Gateway from the Gateway API"));
    }
}
