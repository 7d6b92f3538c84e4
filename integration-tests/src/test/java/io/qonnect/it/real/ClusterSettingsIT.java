package io.qonnect.it.real;

import static io.qonnect.it.real.DataFederation.EDGE;
import static io.qonnect.it.real.DataFederation.FOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.it.operations.Operator;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.real.LocalPathProvisioner;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the agent's mappings and {@code apiPatience} on real nodes. */
@NeedsRealNodes
@Tag("slow")
class ClusterSettingsIT {
    private static final ApiResource CLASSES = new ApiResource("storage.k8s.io/v1", "storageclasses");
    private static final String OTHER_CLASS = LocalPathProvisioner.CLASS + "-ssd";

    @Test
    void dataMovesToAClassOfAnotherName() throws IOException {
        try (DataFederation federation = DataFederation.start(1);
                DataApplication app = new DataApplication(federation, "mapped", new SqliteDatabase())) {
            ClusterApiClient edge = federation.real().federation().member(EDGE).view();
            ObjectNode renamed = edge.get(CLASSES, null, LocalPathProvisioner.CLASS)
                    .orElseThrow()
                    .deepCopy();
            renamed.putObject("metadata").put("name", OTHER_CLASS);
            edge.create(CLASSES, null, renamed);
            edge.delete(CLASSES, null, LocalPathProvisioner.CLASS);
            setVariable(federation.real(), EDGE, "QONNECT_MAP_STORAGE_CLASSES", "_default=" + OTHER_CLASS);
            app.startIn(FOG, 5);

            app.allowOnly(EDGE);
            app.awaitSettledIn(EDGE);

            app.assertIntact();
            assertThat(Stream.of(FOG, EDGE)
                            .flatMap(cluster -> app.objects(cluster, BusyboxApplication.CLAIMS).stream()))
                    .map(claim -> claim.at("/spec/storageClassName").asText())
                    .containsExactly(LocalPathProvisioner.CLASS, OTHER_CLASS);
        }
    }

    @Test
    void noCallFailsWhileAnApiServerIsAway() throws IOException {
        try (RealFederation real = RealFederation.start(1)) {
            real.awaitClusters();
            setVariable(real, FOG, "QONNECT_API_PATIENCE", "15m");
            real.run("publish", "-f", BookinfoTraffic.APPLICATION, "--wait", "--timeout", "5m");
            List<String> pods = Operator.pods(real.federation(), "bookinfo");
            try (TrafficGenerator users = BookinfoTraffic.startUsers(real.federation(), 5)) {
                users.awaitNoFailures(RealFederation.PATIENCE);
                users.takeSummary();

                int earlierLosses = losses(real).size();
                RealCluster fog = real.federation().real().cluster(FOG);
                fog.pauseApi();
                fog.nodes().forEach(RealNode::stopKubelet);
                assertLossesStayAt(earlierLosses, real, Duration.ofMinutes(3));

                TrafficSummary whileAway = users.takeSummary();
                System.out.println("[silent] while away: " + whileAway.text());
                assertThat(whileAway.failed()).isEmpty();

                // The kubelets return later than the API server, so the node controller takes the pods out of their
                // Services. Calls fail for that time, and the lead must wait it out.
                fog.resumeApi();
                real.await("no node is ready", () -> !hasReadyNode(fog));
                assertLossesStayAt(earlierLosses, real, Duration.ofSeconds(20));
                fog.nodes().forEach(RealNode::startKubelet);
                real.await("a node is ready", () -> hasReadyNode(fog));
                real.awaitClusters();
                users.awaitNoFailures(RealFederation.PATIENCE);
                System.out.println(
                        "[silent] at the return: " + users.takeSummary().text());

                assertLossesStayAt(earlierLosses, real, Duration.ofSeconds(10));
                assertThat(users.takeSummary().failed()).isEmpty();
                assertThat(real.run("events")).contains("has not answered its agent");
                assertThat(Operator.pods(real.federation(), "bookinfo")).isEqualTo(pods);
            }
        }
    }

    private static boolean hasReadyNode(RealCluster cluster) {
        return cluster.view().list(ApiResource.NODES, null, null).stream()
                .flatMap(node -> node.at("/status/conditions").valueStream())
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    private static void assertLossesStayAt(int count, RealFederation real, Duration time) {
        Awaitility.await()
                .during(time)
                .atMost(time.plusMinutes(1))
                .pollInterval(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(losses(real)).hasSize(count));
    }

    /** Returns the events of lost clusters. A cluster whose first agent starts slowly counts as lost, too. */
    private static List<String> losses(RealFederation real) {
        return real.run("events")
                .lines()
                .filter(line -> line.contains("ClusterLost"))
                .toList();
    }

    /** Gives a cluster's agent a variable, and waits until the old agent is gone. */
    private static void setVariable(RealFederation real, String cluster, String name, String value) {
        ClusterApiClient api = real.federation().member(cluster).view();
        String selector = "app.kubernetes.io/component=agent";
        ObjectNode agent =
                api.list(ApiResource.DEPLOYMENTS, null, selector).get(0).deepCopy();
        String namespace = agent.at("/metadata/namespace").asText();
        agent.withArray("/spec/template/spec/containers/0/env")
                .addObject()
                .put("name", name)
                .put("value", value);
        api.patch(ApiResource.DEPLOYMENTS, namespace, "qonnect-agent", agent.retain("spec"));
        real.await(
                "the agent has " + name,
                () -> api.list(ApiResource.PODS, namespace, selector).stream()
                        .allMatch(pod -> pod.toString().contains(name)));
    }
}
