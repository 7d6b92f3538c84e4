package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Operator;
import io.qonnect.it.secured.InvitingFederation;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Makes a cluster with a real node a member with two commands, and prints the time that this takes. */
@NeedsRealNodes
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class InviteOnRealNodesIT {
    private static final String CLUSTER = "edge-7";
    private static final String NAMESPACE = "qonnect-system";

    @TempDir
    Path folder;

    @Test
    void twoCommandsMakeAClusterReady() throws Exception {
        Distribution programs = Distribution.find();
        TestbedImages images = TestbedImages.ofUser(ProgressListener.SILENT);
        TestbedImages.ProductImage image = images.agent(programs.home());
        NodeSpec node = new TestbedClusterSpec(CLUSTER, Tier.edge, TestbedClusterSpec.Profile.energy).node();
        try (VirtualNodeNetwork network = VirtualNodeNetwork.create(folder);
                InvitingFederation federation =
                        new InvitingFederation(folder, new ServerLocation(network.coreAddress(), network::inCore));
                RealCluster cluster = RealCluster.start(
                        network,
                        CLUSTER,
                        List.of(node),
                        List.of(images.small(), image.archive()),
                        folder.resolve(CLUSTER))) {
            long startNanos = System.nanoTime();
            Operator.Result invited = federation.invite(
                    CLUSTER,
                    "--admin-config",
                    federation.adminConfig(),
                    "--expose",
                    "nodes",
                    "--chart",
                    programs.home().resolve("charts/qonnect-agent").toString());
            assertThat(invited.code()).as(invited.err()).isZero();
            Duration inviting = Duration.ofNanos(System.nanoTime() - startNanos);
            String line = invited.out().strip() + " --set image.repository=" + TestbedImages.AGENT
                    + " --set-string image.tag=" + image.tag()
                    + " --set watchdog.enabled=true --set networkPolicy.enabled=true";
            runInShell(federation, cluster, line);
            federation.awaitMember(CLUSTER);
            System.out.printf(
                    "[invite] join took %.1f s; the cluster was Ready after %.1f s%n",
                    inviting.toMillis() / 1e3, (System.nanoTime() - startNanos) / 1e9);

            awaitReadyPod(cluster, "watchdog", "");
            // the invitation of a removed cluster is refused, so the next pod can only start with what is stored
            String pod = awaitReadyPod(cluster, "agent", "");
            assertThat(federation.run("remove", CLUSTER).code()).isZero();
            cluster.view().delete(ApiResource.PODS, NAMESPACE, pod);
            awaitReadyPod(cluster, "agent", pod);
        }
    }

    private void runInShell(InvitingFederation federation, RealCluster cluster, String line) throws IOException {
        Path script = Files.writeString(folder.resolve("line.sh"), line);
        String path = ExternalToolProvider.ofUser().helm().getParent() + ":" + System.getenv("PATH");
        ChildProcess shell = federation.launch(
                "helm",
                List.of("sh", script.toString()),
                Map.of("PATH", path, "KUBECONFIG", cluster.kubeconfig().toString()),
                ServerLocation.LOOPBACK);
        assertThat(shell.waitExit(InvitingFederation.PATIENCE) && shell.exitCode() == 0)
                .as(Folders.read(shell.log()))
                .isTrue();
        assertThat(Folders.read(shell.log()))
                .contains("get clusters " + CLUSTER)
                .doesNotContain("qonnect-invite.");
    }

    /** Returns the name of a ready pod of a component, other than the given one. */
    private static String awaitReadyPod(RealCluster cluster, String component, String except) {
        return Awaitility.await(component + " is ready")
                .atMost(InvitingFederation.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () ->
                                cluster
                                        .view()
                                        .list(ApiResource.PODS, NAMESPACE, "app.kubernetes.io/component=" + component)
                                        .stream()
                                        .filter(pod -> pod.at("/status/containerStatuses/0/ready")
                                                .asBoolean())
                                        .map(pod -> pod.at("/metadata/name").asText())
                                        .filter(name -> !name.equals(except))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
