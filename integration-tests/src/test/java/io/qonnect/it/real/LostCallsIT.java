package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.it.real.LostCall.Cause;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Provokes and removes each cause of a lost call, in a cluster without QONNECT. */
@NeedsRealNodes
@Tag("slow")
class LostCallsIT {
    private static final String NAMESPACE = "default";
    private static final String SERVICE = "linked";
    private static final int NODE_PORT = 30080;
    private static final String SYN_TIMEOUT = "/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent";

    /** With so many of about 14,000 source ports remembered, all {@link #LATER_CALLS} miss them once in a billion runs. */
    private static final int DEAD_CALLS = 300;

    private static final int LATER_CALLS = 1000;

    @TempDir
    private static Path folder;

    private static VirtualNodeNetwork network;
    private static RealCluster cluster;
    private static RealNode node;
    private static String livePod;
    private static String deadPod;

    private LostCallInvestigator investigator;

    @BeforeAll
    static void start() throws IOException {
        network = VirtualNodeNetwork.create(folder);
        cluster = RealCluster.start(
                network,
                "fog",
                List.of(new NodeSpec("one", "6", "7160844288", "4114046976", Map.of())),
                List.of(TestbedImages.ofUser(ProgressListener.SILENT).small()),
                folder.resolve("fog"));
        node = cluster.nodes().get(0);
        patiently().until(Web.create(cluster.view(), "web", 1, Map.of())::isAvailable);
        livePod = cluster.view()
                .list(ApiResource.PODS, NAMESPACE, "app=web")
                .get(0)
                .at("/status/podIP")
                .asText();
        deadPod = livePod.replaceFirst("\\d+$", "250");
        cluster.view()
                .create(ApiResource.SERVICES, NAMESPACE, Json.mapper().readTree("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "%s"},
                 "spec": {"type": "NodePort", "ports": [{"port": 9080, "nodePort": %d}]}}
                """.formatted(SERVICE, NODE_PORT)));
        cluster.view()
                .create(LostCallInvestigator.SLICES, NAMESPACE, Json.mapper().readTree("""
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
                 "metadata": {"name": "%1$s", "labels": {"kubernetes.io/service-name": "%1$s"}},
                 "ports": [{"name": "", "port": 9080}], "endpoints": []}
                """.formatted(SERVICE)));
    }

    @AfterAll
    static void end() {
        if (network != null) {
            network.close();
        }
    }

    @BeforeEach
    void watch() {
        investigator = new LostCallInvestigator(cluster, NAMESPACE, SERVICE, NODE_PORT);
        node.forgetUnansweredConnections();
    }

    @AfterEach
    void stopWatching() {
        investigator.close();
    }

    @Test
    void callsToADeadPodFailLaterCallsUntilTheNodeForgetsThem() {
        loseCalls();

        assertThat(call("after the loss", LATER_CALLS, () -> {})).containsOnly(Cause.REMEMBERED_CONNECTION);

        node.forgetUnansweredConnections();
        assertThat(call("without the entries", LATER_CALLS, () -> {})).isEmpty();
    }

    @Test
    void nodeWithAShortTimeoutForgetsByItself() {
        String usual = node.runInNetwork("cat", SYN_TIMEOUT).strip();
        node.runInNetwork("sh", "-c", "echo 10 >" + SYN_TIMEOUT);
        try {
            loseCalls();
            patiently()
                    .until(() -> !node.runInNetwork(
                                    "conntrack", "-L", "-p", "tcp", "--orig-port-dst", Integer.toString(NODE_PORT))
                            .contains("SYN_SENT"));

            assertThat(call("after the short timeout", LATER_CALLS, () -> {})).isEmpty();
        } finally {
            node.runInNetwork("sh", "-c", "echo " + usual + " >" + SYN_TIMEOUT);
        }
    }

    @Test
    void clientThatStandsStillBeyondItsTimeoutLosesCallsToAWorkingPod() {
        leadTo(livePod);
        UserShell shell = new UserShell(folder, Map.of());
        String stall = "kill -STOP %1$s; sleep 18; kill -CONT %1$s"
                .formatted(ProcessHandle.current().pid());

        assertThat(call("with a stall", 2 * LATER_CALLS, () -> shell.run(stall)))
                .containsOnly(Cause.STALLED_CLIENT);
    }

    /** Sends calls to an address without a pod, and then repairs the Service. */
    private void loseCalls() {
        investigator.expectDead(List.of(deadPod));
        leadTo(deadPod);
        assertThat(call("to a dead pod", DEAD_CALLS, () -> {})).containsOnly(Cause.DEAD_ENDPOINT);
        investigator.expectNoneDead();
        leadTo(livePod);
    }

    private void leadTo(String address) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putArray("endpoints").addObject().putArray("addresses").add(address);
        cluster.view().patch(LostCallInvestigator.SLICES, NAMESPACE, SERVICE, patch);
        patiently()
                .until(() -> investigator.rules().equals(Set.of(address))
                        && investigator.endpointsAt(System.nanoTime()).equals(Set.of(address)));
    }

    /** Sends at least so many calls while something happens, and returns the causes of those that fail. */
    private Set<Cause> call(String phase, int count, Runnable meanwhile) {
        int before = investigator.lostCalls().size();
        long begun = System.nanoTime();
        TrafficGenerator users = TrafficGenerator.at(node.address(), SERVICE, NODE_PORT, "/", 100);
        try (users) {
            users.onFailure(investigator::investigate);
            meanwhile.run();
            patiently().until(() -> users.between(begun, System.nanoTime()).asked() >= count);
        }
        TrafficSummary seen = users.between(begun, System.nanoTime());
        List<LostCall> all = investigator.lostCalls();
        List<LostCall> lost = all.subList(before, all.size());
        UserShell.print(phase + ": " + seen.failed().size() + " of " + seen.asked() + " calls failed");
        lost.stream()
                .collect(Collectors.groupingBy(LostCall::cause))
                .values()
                .forEach(calls -> UserShell.print(
                        calls.size() + " such as " + calls.get(0).text()));
        return lost.stream().map(LostCall::cause).collect(Collectors.toSet());
    }

    private static ConditionFactory patiently() {
        return Awaitility.await().atMost(RealFederation.PATIENCE);
    }
}
