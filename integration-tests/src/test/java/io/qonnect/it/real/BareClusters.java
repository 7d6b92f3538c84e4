package io.qonnect.it.real;

import io.qonnect.it.operations.Kubeconfigs;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.IstioInstaller;
import io.qonnect.testbed.federation.MeshLayout;
import io.qonnect.testbed.federation.ObjectStore;
import io.qonnect.testbed.images.DataImages;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.real.KubernetesBinaries;
import io.qonnect.testbed.real.LocalPathProvisioner;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Clusters with nothing of QONNECT but its images, and a user with an empty home whose kubeconfig has a context for each. */
final class BareClusters implements AutoCloseable {
    static final String FIRST = "paris";
    static final Path METALLB = ExternalToolProvider.userCache().resolve("metallb");
    private static final Map<String, String> REGIONS =
            Map.of(FIRST, "eu-west-3", "dublin", "eu-west-1", "london", "eu-west-2");

    final UserShell shell;
    private final Path folder;
    private final InstalledArtifacts artifacts;
    private final VirtualNodeNetwork network;
    private final Map<String, RealCluster> clusters = new ConcurrentHashMap<>();
    private final List<LocalPathProvisioner> volumes = new ArrayList<>();

    BareClusters(Path folder, String... members) throws IOException {
        this.folder = folder;
        artifacts = InstalledArtifacts.find(folder);
        TestbedImages images = TestbedImages.ofUser(ProgressListener.SILENT);
        List<Path> ofMembers = List.of(images.small(), artifacts.agentImage());
        List<Path> ofFirst = Stream.concat(
                        ofMembers.stream(),
                        Stream.of(
                                artifacts.controlImage(),
                                images.servers(Distribution.find().home())))
                .toList();
        network = VirtualNodeNetwork.create(folder);
        ParallelTaskRunner.run(Stream.concat(Stream.of(FIRST), Stream.of(members))
                .<Runnable>map(name -> () -> start(name, name.equals(FIRST) ? ofFirst : ofMembers))
                .toList());
        volumes.add(LocalPathProvisioner.start(cluster(FIRST)));
        Path home = Folders.create(folder.resolve("home"));
        Files.write(
                Folders.create(home.resolve(".kube")).resolve("config"),
                Json.bytes(Kubeconfigs.merge(clusters.values())));
        shell = new UserShell(
                home,
                Map.of(
                        "HOME",
                        home.toString(),
                        "KUBECONFIG",
                        "",
                        "QONNECT_SKIP_BUILD",
                        "1",
                        "EXAMPLES",
                        Distribution.find().home().resolve("examples").toString(),
                        "PATH",
                        artifacts.programs() + File.pathSeparator + System.getenv("PATH")));
    }

    private void start(String name, List<Path> images) {
        NodeSpec node = new NodeSpec(
                "worker",
                "4",
                "17179869184",
                "4114046976",
                Map.of(
                        NodeLabels.INSTANCE_TYPE,
                        "m5.xlarge",
                        NodeLabels.REGION,
                        Objects.requireNonNull(REGIONS.get(name))));
        clusters.put(name, RealCluster.start(network, name, List.of(node), images, folder.resolve(name)));
    }

    RealCluster cluster(String name) {
        return Objects.requireNonNull(clusters.get(name), name);
    }

    /** Returns the command that installs the first cluster. A checkout's charts do not know its images. */
    String install(String name) {
        return "qonnect install " + name + " --kube-context " + FIRST + " "
                + Stream.of(
                                artifacts.controlValues().replace(" image.", " control.image."),
                                artifacts.agentValues().replace(" image.", " agent.image."))
                        .collect(Collectors.joining(" "))
                        .replace("--set-string", "--set");
    }

    static String join(String name) {
        return "qonnect join " + name + " --tier edge --kube-context " + name;
    }

    static String kubectl(String cluster) {
        return "kubectl --context " + cluster + " -n qonnect-system ";
    }

    /** Returns the pods of a namespace in all clusters, with their restarts. */
    List<String> pods(String namespace) {
        return clusters.keySet().stream()
                .sorted()
                .flatMap(name -> shell.run(
                                kubectl(name) + "get pods -n " + namespace
                                        + " --no-headers -o custom-columns=:metadata.uid,:status.containerStatuses[0].restartCount")
                        .lines())
                .toList();
    }

    /** Waits until the Service of the example {@code hello} answers in one of some clusters. */
    void awaitHello(String... names) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptionsInstanceOf(TestbedException.class)
                .until(() -> Stream.of(names).anyMatch(name -> {
                    String address = shell.run(kubectl(name)
                            + "get service web -n hello --ignore-not-found -o jsonpath={.spec.clusterIP}");
                    return !address.isEmpty()
                            && !cluster(name)
                                    .nodes()
                                    .get(0)
                                    .runInNetwork("curl", "--noproxy", "*", "-fsSi", "-m", "3", "http://" + address)
                                    .isEmpty();
                }));
    }

    /** Returns the Kafka client settings of a role in a cluster. */
    Map<String, String> kafkaSettings(String cluster, String role) throws IOException {
        shell.run(kubectl(cluster) + "get secret qonnect-kafka-" + role
                + " -o jsonpath='{.data.client\\.properties}' | base64 -d >client.properties");
        Properties file = new Properties();
        file.load(new StringReader(Files.readString(shell.folder().resolve("client.properties"))));
        return file.stringPropertyNames().stream().collect(Collectors.toMap(name -> name, file::getProperty));
    }

    /** Starts MetalLB's controller for each cluster. A static route leads its addresses to the node, in place of MetalLB's speaker. */
    void startLoadBalancers() {
        clusters.forEach((name, cluster) -> {
            String node = cluster.nodes().get(0).address();
            String pool = node.replaceFirst("\\d+$", "128/26");
            shell.run("""
    kubectl --context %1$s create -f %2$s/definitions.yaml
    kubectl --context %1$s wait crd --all --for condition=Established
    echo '{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "all"}, "spec": {"addresses": ["%3$s"]}}' | kubectl --context %1$s create -f -
    ip -n %4$s-%1$s route add %3$s via %5$s
    """.formatted(name, METALLB, pool, network.prefix(), node));
            ChildProcess.start(network.inCore(new ChildProcessSpec(
                    "metallb-" + name,
                    List.of(
                            METALLB.resolve("controller").toString(),
                            "--namespace=default",
                            "--webhook-mode=disabled",
                            "--disable-cert-rotation",
                            "--port=" + PortAllocator.free()),
                    Map.of("KUBECONFIG", cluster.kubeconfig().toString()),
                    folder.resolve("metallb-" + name + ".log"),
                    false)));
        });
    }

    /** Installs Istio, with a network and an east-west gateway for each cluster. */
    void startMesh(IstioImages images) {
        IstioInstaller istio = new IstioInstaller(MeshLayout.gateways, images, folder.resolve("istio"));
        ParallelTaskRunner.run(clusters.values().stream()
                .<Runnable>map(cluster -> () -> istio.installIn(cluster))
                .toList());
    }

    /** Returns the options with which a cluster joins the mesh. */
    String meshOptions(String name) {
        return " --connectivity istio --network " + name + " --gateway "
                + IstioInstaller.eastWestAddress(cluster(name));
    }

    /** Gives all clusters volumes and the images for moves with data, and starts an object store beside them. */
    ObjectStore startStore() {
        List<Path> images = List.of(new DataImages(ProgressListener.SILENT).postgres(), artifacts.moverImage());
        clusters.forEach((name, cluster) -> {
            images.forEach(cluster::importImage);
            if (!name.equals(FIRST)) {
                volumes.add(LocalPathProvisioner.start(cluster));
            }
        });
        return ObjectStore.start(KubernetesBinaries.findProgram("weed").orElseThrow(), folder.resolve("store"), core());
    }

    private ServerLocation core() {
        return new ServerLocation(network.coreAddress(), network::inCore);
    }

    @Override
    public void close() {
        try (network) {
            volumes.forEach(LocalPathProvisioner::close);
            shell.run(kubectl(FIRST) + "get pods\n" + kubectl(FIRST)
                    + "logs -l app.kubernetes.io/instance=qonnect --prefix --tail 25 --ignore-errors");
        }
    }

    /** Starts a Kafka with TLS and permissions beside the clusters. */
    Broker startBroker(KafkaUsers users) {
        return Broker.start("broker", folder.resolve("broker"), users, core());
    }
}
