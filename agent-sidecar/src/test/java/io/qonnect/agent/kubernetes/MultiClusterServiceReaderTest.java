package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.link.MultiClusterServiceState;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The objects have the fields that the Multi-Cluster Services API specifies. */
class MultiClusterServiceReaderTest {
    private static final String USUAL = "multicluster.x-k8s.io/v1alpha1";
    private static final String API = "'metadata': {'namespace': 'shop', 'name': 'api'}";

    private final FakeApiServer server = new FakeApiServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static String slice(String source, boolean ready) {
        return """
            {'metadata': {'namespace': 'shop', 'labels': {'multicluster.kubernetes.io/service-name': 'api',
              'multicluster.kubernetes.io/source-cluster': '%s'}}, 'endpoints': [{'conditions': {'ready': %s}}]}""".formatted(source, ready);
    }

    private MultiClusterServiceState read(String group, String export, String... slices) throws ApiFailure {
        server.at("/apis/" + group + "/serviceexports", "{'items': [" + export + "]}")
                .at(
                        "/apis/" + group + "/serviceimports",
                        "{'items': [{" + API + ", 'status': {'clusters': [{'cluster': 'b'}, {'cluster': 'c'}]}}]}")
                .at("/apis/discovery.k8s.io/v1/endpointslices", "{'items': [" + String.join(",", slices) + "]}");
        return MultiClusterServiceReader.read(server.http());
    }

    @ParameterizedTest
    @ValueSource(strings = {USUAL, "net.gke.io/v1"})
    void importHasTheClustersWithReadyEndpoints(String group) throws ApiFailure {
        assertThat(read(group, "", slice("b", true), slice("c", false)).imports())
                .containsEntry("shop/api", List.of("b"));
    }

    @Test
    void importWithoutSlicesOfOthersHasTheClustersOfItsStatus() throws ApiFailure {
        assertThat(read(USUAL, "").imports()).containsEntry("shop/api", List.of("b", "c"));
        assertThat(read(USUAL, "{" + API + "}", slice("b", true)).imports())
                .containsEntry("shop/api", List.of("b", "c"));
    }

    @Test
    void quotesTheConditionOfARefusedExport() throws ApiFailure {
        String export = "{" + API + ", 'status': {'conditions': [{'type': 'Conflict', 'status': 'False'},"
                + " {'type': 'Valid', 'status': '%s', 'message': 'Service not found.'}]}}";

        assertThat(read(USUAL, export.formatted("True")).refusals()).isEmpty();
        assertThat(read(USUAL, export.formatted("False")).refusals())
                .containsEntry("shop/api", "Valid is False. Service not found");
    }

    @Test
    void clusterWithoutTheApiHasNoImports() throws ApiFailure {
        assertThat(MultiClusterServiceReader.read(server.http()).imports()).isEmpty();
    }
}
