package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.JvmCommand;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests clusters with real nodes. The tests share two clusters and run in order, because the later ones cause more
 * damage.
 */
@NeedsRealNodes
@TestMethodOrder(OrderAnnotation.class)
@Tag("slow")
class RealClusterIT {
    private static final List<NodeSpec> TWO = List.of(node("one"), node("two"));

    @TempDir
    private static Path temporary;

    /**
     * The test's folder. Its path is deliberately so long that Unix sockets inside it would exceed their path limit.
     */
    private static Path folder;

    private static Path images;
    private static VirtualNodeNetwork network;
    private static RealCluster cloud;
    private static RealCluster fog;
    private static Web web;

    @BeforeAll
    static void start() {
        folder = Folders.create(
                temporary.resolve("a-folder-such-as-a-user-may-have/for-all-that-is-kept/qonnect/demo-12345"));
        images = TestbedImages.ofUser(ProgressListener.SILENT).small();
        network = VirtualNodeNetwork.create(folder);
        var other = CompletableFuture.supplyAsync(
                () -> cluster("fog", List.of(node("one"))), Thread.ofPlatform().daemon()::start);
        cloud = cluster("cloud", TWO);
        fog = other.join();
        web = Web.create(cloud.view(), "web", 2, Map.of());
        patiently().until(web::isAvailable);
    }

    private static RealCluster cluster(String name, List<NodeSpec> nodes) {
        return RealCluster.start(network, name, nodes, List.of(images), folder.resolve(name));
    }

    private static NodeSpec node(String name) {
        return new NodeSpec(name, "6", "7160844288", "4114046976", Map.of("topology.kubernetes.io/zone", name));
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(200));
    }

    @AfterAll
    static void closeLeavesNothing() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    @Order(1)
    void nodesHaveConfiguredSize() {
        var node = cloud.view().get(ApiResource.NODES, null, "one").orElseThrow();
        assertThat(node.at("/status/allocatable/cpu").asText()).isEqualTo("6");
        assertThat(node.at("/metadata/labels/topology.kubernetes.io~1zone").asText())
                .isEqualTo("one");
        cloud.setNode(node("one").withCpu("9"));
        patiently()
                .until(() -> cloud.view()
                        .get(ApiResource.NODES, null, "one")
                        .orElseThrow()
                        .at("/status/allocatable/cpu")
                        .asText()
                        .equals("9"));
    }

    @Test
    @Order(2)
    void servesHostAndOtherClustersByName() {
        // kube-proxy routes to the pods a moment after their Deployment is available
        patiently().until(() -> Web.ask(web.address()).startsWith("web@"));
        Web asking = Web.create(fog.view(), "asking", 1, Map.of("WEB_HOSTNAME", "web.default.svc.clusterset.local"));
        patiently().until(asking::isAvailable);
        patiently().until(() -> Web.ask(asking.address()).contains("[web@"));
        assertThat(network.addresses("web.default")).containsExactly(web.address());
    }

    @Test
    @Order(2)
    void unansweredConnectionBlocksItsSourcePortUntilForgotten() throws IOException {
        Web service = Web.create(fog.view(), "two-ports", 1, Map.of());
        patiently().until(() -> !Web.ask(service.address()).isEmpty());
        int port = 81;
        int sourcePort = PortAllocator.free();
        assertThat(service.accepts(port, sourcePort)).isFalse();
        service.addPort(port);
        patiently().until(() -> service.accepts(port, 0));
        assertThat(service.accepts(port, sourcePort)).isFalse();

        fog.node("one").forgetUnansweredConnections();

        assertThat(service.accepts(port, sourcePort)).isTrue();
    }

    @Test
    @Order(3)
    void bindsClaimsToVolumesOfPodsNode() throws IOException {
        ApiResource claims = new ApiResource("v1", "persistentvolumeclaims");
        fog.view().create(claims, "default", Json.mapper().readTree("""
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
                """));
        fog.view().create(ApiResource.PODS, "default", Json.mapper().readTree("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "writer"}, "spec": {
                  "containers": [{"name": "main", "image": "docker.io/library/busybox:1.36",
                    "command": ["sh", "-c", "echo kept >/data/file && sleep 1000"],
                    "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
                  "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
                """));
        patiently()
                .until(() -> fog.view()
                        .get(ApiResource.PODS, "default", "writer")
                        .orElseThrow()
                        .at("/status/phase")
                        .asText()
                        .equals("Running"));
    }

    @Test
    @Order(4)
    void podsSurviveRestartOfKubeletAndContainerd() {
        cloud.nodes().forEach(node -> {
            node.stopKubelet();
            node.restartContainerd();
        });
        assertThat(Web.ask(web.address())).startsWith("web@");
        cloud.nodes().forEach(RealNode::startKubelet);
        Web late = Web.create(cloud.view(), "late", 1, Map.of());
        patiently().until(late::isAvailable);
    }

    @Test
    @Order(5)
    void movesPodsOffADrainedNode() {
        cloud.drain("one");
        patiently().until(web::isAvailable);
        assertThat(web.nodes()).containsOnly("two");
        cloud.uncordon("one");
    }

    @Test
    @Order(6)
    void evictsPodsFromANodeWhoseDiskIsFull() {
        cloud.node("two").fillDisk();
        patiently().until(() -> web.isAvailable() && web.nodes().stream().allMatch("one"::equals));
        cloud.node("two").freeDisk();
    }

    @Test
    @Order(7)
    void dropsTrafficToIsolatedCluster() {
        Web there = Web.create(fog.view(), "there", 1, Map.of());
        patiently().until(() -> !network.addresses("there.default").isEmpty());
        String address = there.address();
        fog.cutOff();
        assertThat(Web.ask(address)).isEmpty();
        patiently().until(() -> network.addresses("there.default").isEmpty());
        fog.reconnect();
        patiently().until(() -> Web.ask(address).startsWith("there@"));
        patiently().until(() -> !network.addresses("there.default").isEmpty());
        patiently().until(() -> fog.view().isReady());
    }

    @Test
    @Order(8)
    void powerCutKeepsStoredData() {
        String address = web.address();
        cloud.kill();
        assertThat(cloud.processes()).noneMatch(ChildProcess::alive);
        assertThat(Web.ask(address)).isEmpty();
        cloud.restart();
        patiently().until(() -> Web.ask(address).startsWith("web@"));
    }

    @Test
    @Order(9)
    void leavesNothingWhenItIsClosed() {
        assertThat(Leftovers.of(network.prefix(), folder)).hasSizeGreaterThan(10);
        cloud.close();
        fog.close();
        network.close();
        assertThat(Leftovers.of(network.prefix(), folder)).isEmpty();
    }

    /** Starts a cluster in a process that the test then kills. */
    static final class Starter {
        public static void main(String[] arguments) {
            Path folder = Path.of(arguments[0]);
            VirtualNodeNetwork network = VirtualNodeNetwork.create(folder);
            RealCluster cluster = RealCluster.start(
                    network, "lost", List.of(node("one")), List.of(Path.of(arguments[1])), folder.resolve("lost"));
            Web web = Web.create(cluster.view(), "web", 1, Map.of());
            patiently().until(web::isAvailable);
            try {
                Files.writeString(folder.resolve("ready"), network.prefix());
                Thread.sleep(Duration.ofMinutes(10).toMillis());
            } catch (IOException | InterruptedException failed) {
                throw new IllegalStateException(failed);
            }
        }
    }

    @Test
    @Order(10)
    void removesClusterOfKilledProcess(@TempDir Path lost) throws Exception {
        List<String> command = JvmCommand.of().mainClass(Starter.class.getName(), lost.toString(), images.toString());
        ChildProcess starter = ChildProcess.start(
                new ChildProcessSpec("starter", command, Map.of(), lost.resolve("starter.log"), false));
        Path ready = lost.resolve("ready");
        ReadinessWaiter.await(starter, Duration.ofMinutes(3), 200, () -> Files.exists(ready));
        String prefix = Files.readString(ready);
        starter.kill();
        assertThat(Leftovers.of(prefix, lost)).anyMatch(line -> line.startsWith("process "));
        VirtualNodeNetwork.remove(lost);
        assertThat(Leftovers.of(prefix, lost)).isEmpty();
    }
}
