package io.qonnect.it.real;

import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.it.secured.TlsIngress;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.federation.ObjectStore;
import io.qonnect.testbed.images.DataImages;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.JvmCommand;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.real.KubernetesBinaries;
import io.qonnect.testbed.real.LocalPathProvisioner;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;

/**
 * What an operator has before QONNECT is installed: three clusters whose nodes have the labels of AWS, a Kafka with TLS and
 * permissions, an etcd and an object store. The nodes already have the images, since there is no registry.
 */
final class InstallationSite implements AutoCloseable {
    /** The cluster with the leads, the hub and the users' entry. It is a member too. */
    static final String CLOUD = "cloud-1";

    static final String FOG = "fog-1";
    static final String EDGE = "edge-1";
    static final List<String> CLUSTERS = List.of(CLOUD, FOG, EDGE);

    private static final Map<String, String> REGIONS =
            Map.of(CLOUD, "eu-central-1", FOG, "eu-west-1", EDGE, "eu-west-2");
    private static final List<Role> KAFKA_USERS = List.of(Role.control, Role.gateway, Role.operator);

    final CertificateAuthority authority;
    final KafkaUsers users;
    final Broker broker;
    final Etcd etcd;
    final ObjectStore store;

    private final Path folder;
    private final VirtualNodeNetwork network;
    private final ServerLocation core;
    private final Map<String, RealCluster> clusters = new ConcurrentHashMap<>();
    private final Queue<LocalPathProvisioner> provisioners = new ConcurrentLinkedQueue<>();

    /** Starts everything in a network, whose end also ends the servers and clusters. */
    InstallationSite(VirtualNodeNetwork network, Path folder, InstalledArtifacts artifacts)
            throws InterruptedException, ExecutionException {
        this.folder = folder;
        this.network = network;
        core = new ServerLocation(network.coreAddress(), network::inCore);
        authority = CertificateAuthority.create("authority", folder.resolve("certificates"));
        users = new KafkaUsers(
                folder, authority, KAFKA_USERS.stream().map(Role::name).toList());
        broker = Broker.start("broker", folder.resolve("broker"), users, core);
        try (var admin = broker.admin()) {
            for (Role role : KAFKA_USERS) {
                admin.createAcls(KafkaUserCreator.bindings(KafkaAcls.of(role, ""), "User:" + role))
                        .all()
                        .get();
            }
        }
        etcd = Etcd.start(
                "etcd",
                ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT),
                folder.resolve("etcd"),
                Etcd.Options.LEADS.at(core));
        store = ObjectStore.start(KubernetesBinaries.findProgram("weed").orElseThrow(), folder.resolve("store"), core);
        List<Path> images = List.of(
                TestbedImages.ofUser(ProgressListener.SILENT).small(),
                new DataImages(ProgressListener.SILENT).postgres(),
                artifacts.agentImage(),
                artifacts.moverImage());
        List<Path> withControl = new ArrayList<>(images);
        withControl.add(artifacts.controlImage());
        ParallelTaskRunner.run(CLUSTERS.stream()
                .<Runnable>map(name -> () -> startCluster(name, name.equals(CLOUD) ? withControl : images))
                .toList());
    }

    private void startCluster(String name, List<Path> images) {
        Map<String, String> labels = Map.of(
                "node.kubernetes.io/instance-type",
                "m5.xlarge",
                "topology.kubernetes.io/region",
                Objects.requireNonNull(REGIONS.get(name)));
        NodeSpec node = new NodeSpec("worker", "4", "17179869184", "4114046976", labels);
        RealCluster cluster = RealCluster.start(network, name, List.of(node), images, folder.resolve(name));
        clusters.put(name, cluster);
        provisioners.add(LocalPathProvisioner.start(cluster));
    }

    RealCluster cluster(String name) {
        return Objects.requireNonNull(clusters.get(name), name);
    }

    /** Ends TLS in front of a Service, in place of an ingress controller, and returns the URL. */
    String exposeWithTls(String address, int port) {
        int tlsPort = PortAllocator.free();
        List<String> command = JvmCommand.of("-Xmx128m")
                .mainClass(
                        TlsIngress.class.getName(),
                        core.address(),
                        Integer.toString(tlsPort),
                        Integer.toString(port),
                        authority.identityAt("ingress", core.address()).both().toString(),
                        address);
        ChildProcess ingress = ChildProcess.start(network.inCore(
                new ChildProcessSpec("ingress", command, Map.of(), folder.resolve("ingress.log"), false)));
        ReadinessWaiter.await(
                ingress, RealFederation.PATIENCE, () -> PortAllocator.isListening(core.address(), tlsPort));
        return "https://" + core.address() + ":" + tlsPort;
    }

    @Override
    public void close() {
        provisioners.forEach(LocalPathProvisioner::close);
    }
}
