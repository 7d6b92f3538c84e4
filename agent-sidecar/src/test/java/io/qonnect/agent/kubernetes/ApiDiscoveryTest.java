package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.fixture.TestRecords;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiDiscoveryTest {
    private final FakeApiServer server = new FakeApiServer()
            .at("/version", "{'gitVersion':'v1.33.4+k3s1'}")
            .at("/api/v1", "{'resources':[{'name':'pods','kind':'Pod'},{'name':'pods/eviction','kind':'Eviction'}]}");
    private final ApiDiscovery discovery = new ApiDiscovery(server.http());

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void reportsOnlyChanges() throws ApiFailure {
        serve("Widget");
        assertThat(discovery.findChange())
                .contains(TestRecords.servedApi(
                        "v1.33.4+k3s1", Map.of("v1", List.of("Pod"), "example.org/v1", List.of("Widget"))));

        server.asked.clear();
        assertThat(discovery.findChange()).isEmpty();
        assertThat(server.asked).containsExactly("GET /version", "GET /apis");

        serve("Gadget");
        assertThat(discovery.findChange().orElseThrow().kinds()).containsEntry("example.org/v1", List.of("Gadget"));

        server.at("/version", "{'gitVersion':'v1.34.0'}");
        assertThat(discovery.findChange().orElseThrow().version()).isEqualTo("v1.34.0");
    }

    @Test
    void asksForEachGroupWithoutAggregatedDiscovery() throws ApiFailure {
        server.at(
                        "/apis",
                        "{'groups':[{'versions':[{'groupVersion':'apps/v1'}]},{'versions':[{'groupVersion':'gone.io/v1'}]}]}")
                .version("/apis/apps/v1", "deployments", "Deployment");

        assertThat(discovery.findChange().orElseThrow().kinds())
                .isEqualTo(Map.of("v1", List.of("Pod"), "apps/v1", List.of("Deployment"), "gone.io/v1", List.of()));
    }

    private void serve(String kind) {
        server.at(
                "/apis",
                "{'kind':'APIGroupDiscoveryList','items':[{'metadata':{'name':'example.org'},'versions':[{'version':'v1',"
                        + "'resources':[{'resource':'things','responseKind':{'group':'','version':'','kind':'" + kind
                        + "'}}]}]}]}");
    }
}
