package io.qonnect.agent.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.fixture.TestRecords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorDiscoveryTest {
    private static final ServedApi WITH_CAMEL =
            TestRecords.servedApi("v1.34.3", Map.of("camel.apache.org/v1", List.of("Integration", "Kamelet")));

    private final InMemoryMemberApi api = new InMemoryMemberApi();

    @Test
    void findsNoOperatorThatHasNoReadyPod() throws ApiFailure {
        operator(0);

        assertThat(survey().operators()).isEmpty();
    }

    @Test
    void sharesTheKameletsOfTheOperatorsNamespace() throws ApiFailure {
        operator(1);
        make("{apiVersion: camel.apache.org/v1, kind: Kamelet, metadata: {name: feed, namespace: camel-k}}");
        make("{apiVersion: camel.apache.org/v1, kind: Kamelet, metadata: {name: own, namespace: shop}}");

        assertThat(survey().operators()).containsExactly(ServedApi.CAMEL_K);
        assertThat(survey().kamelets()).containsExactly("feed", "shop/own");
    }

    @Test
    void namesTheWatchdogOnlyIfItMayStopIntegrations() throws ApiFailure {
        String lease = "{apiVersion: coordination.k8s.io/v1, kind: Lease,"
                + " metadata: {name: qonnect-watchdog, namespace: qonnect-system, annotations: {%s}}}";
        make(lease.formatted(""));
        assertThat(survey().operators()).isEmpty();

        make(lease.formatted(FencedWorkloadMarker.STOPS_OPERATED + ": 'true'"));

        assertThat(survey().operators()).containsExactly(ServedApi.CAMEL_K_WATCHDOG);
    }

    private ServedApi survey() throws ApiFailure {
        return new OperatorDiscovery(api).complete(WITH_CAMEL);
    }

    private void operator(int readyPods) {
        make("{apiVersion: apps/v1, kind: Deployment, metadata: {name: operator, namespace: camel-k, labels:"
                + " {camel.apache.org/component: operator}}, status: {readyReplicas: " + readyPods + "}}");
    }

    private void make(String yaml) {
        api.make((ObjectNode) StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value());
    }
}
