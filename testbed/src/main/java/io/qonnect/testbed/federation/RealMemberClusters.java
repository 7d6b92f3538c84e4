package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.keys.FileKeyringStore;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.keys.kubernetes.SecretKeyringStore;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.CamelImages;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.images.TestbedImages.ProductImage;
import io.qonnect.testbed.kafka.PlacementFollower;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.real.HostRequirements;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.real.RealNode;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts member clusters whose nodes run actual containers, and installs QONNECT in them with Helm.
 *
 * <p>Each cluster gets an agent. The central processes are spread out to survive the loss of a cluster: {@code lead-1}
 * and {@code streams-1} run in the first cluster, {@code lead-2} and {@code streams-2} in the second, and so on.
 */
public final class RealMemberClusters implements AutoCloseable {
    private static final String AGENTS = "qonnect-system";
    private static final String CONTROL = "qonnect";
    private static final String KEYS = "qonnect-keys";
    private static final int METRICS_PORT = 9464;

    private final FederationOptions options;
    private final VirtualNodeNetwork network;
    private final Path folder;
    private final Helm helm;
    private final RealClusterImages images;
    private final Map<String, RealCluster> clusters = new ConcurrentHashMap<>();
    private final Map<String, QonnectPodProcess> pods = new ConcurrentHashMap<>();
    private final List<PodLogCopier> logs = new ArrayList<>();

    /**
     * Helm values of the agent's chart that were set after the federation started. Later upgrades of the chart pass
     * these values again.
     */
    private final Map<String, Object> addedValues = new ConcurrentHashMap<>();

    private RealMemberClusters(FederationOptions options, Helm helm, RealClusterImages images) {
        this.options = options;
        this.helm = helm;
        this.images = images;
        this.folder = options.folder().resolve("members");
        remove(options.folder());
        Folders.delete(folder);
        this.network = VirtualNodeNetwork.create(options.folder());
    }

    /**
     * Cleans up what a killed federation has left on this machine. The federation is identified by its folder. Does
     * nothing if nothing is left.
     */
    public static void remove(Path folder) {
        VirtualNodeNetwork.remove(folder);
    }

    /**
     * Returns the first missing requirement for clusters with real nodes, with instructions; empty if they can be
     * started.
     */
    public static Optional<String> missing() {
        return Stream.<Supplier<Optional<String>>>of(
                        HostRequirements::missing,
                        TestbedImages::missing,
                        () -> ExternalToolProvider.ofUser().missingHelm())
                .map(Supplier::get)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Builds the images and creates the network, without clusters. */
    static RealMemberClusters create(FederationOptions options, Distribution distribution, ProgressListener progress) {
        RealClusterImages images = RealClusterImages.build(distribution, progress);
        Helm helm = new Helm(
                ExternalToolProvider.ofUser().helm(), distribution.home().resolve("charts"));
        return new RealMemberClusters(options, helm, images);
    }

    Path folder() {
        return folder;
    }

    /** Returns the location of Kafka and etcd, which this machine, all nodes and all pods can reach. */
    ServerLocation core() {
        return new ServerLocation(network.coreAddress(), network::inCore);
    }

    /**
     * Returns the address of a DNS server that resolves the Services of all clusters:
     * {@code NAME.NAMESPACE.svc.clusterset.local}.
     */
    public String dns() {
        return network.coreAddress();
    }

    /**
     * Returns the name of the network namespace that uses the DNS server {@link #dns}. A program that is run there with
     * {@code ip netns exec} can reach Services by name.
     */
    public String namespace() {
        return network.prefix();
    }

    /**
     * Returns one task per cluster, each of which starts a cluster and returns when its nodes are ready.
     *
     * @param started receives each started cluster
     */
    List<Runnable> startTasks(
            List<TestbedClusterSpec> wanted,
            BiConsumer<String, ? super RealCluster> started,
            ProgressListener progress) {
        progress.step(
                "starting Kafka, etcd and " + DisplayFormatter.count(wanted.size(), "cluster") + " with real nodes");
        List<Runnable> starts = new ArrayList<>();
        for (TestbedClusterSpec cluster : wanted) {
            boolean withLead = wanted.indexOf(cluster) < options.leads();
            starts.add(() -> {
                long startNanos = System.nanoTime();
                started.accept(cluster.name(), start(cluster, withLead));
                progress.step("cluster " + cluster.name() + " has its nodes after " + Federation.seconds(startNanos));
            });
        }
        return starts;
    }

    ClusterRegistration registration(TestbedClusterSpec cluster) {
        return options.links() ? cluster.realRegistration(true) : cluster.unlinkedRegistration();
    }

    /** Installs the charts; returns when all pods are ready. */
    void install(
            List<TestbedClusterSpec> wanted, String bootstrapServers, String etcdEndpoints, ProgressListener progress) {
        long startNanos = System.nanoTime();
        progress.step("installing " + options.leads() + " leads with an instance of Streams each, and "
                + (options.agents() ? wanted.size() : 0) + " agents");
        List<Runnable> installs = new ArrayList<>();
        for (TestbedClusterSpec cluster : wanted) {
            int number = wanted.indexOf(cluster) + 1;
            if (number <= options.leads()) {
                installs.add(() -> installControl(number, cluster.name(), bootstrapServers, etcdEndpoints));
            }
            if (options.agents()) {
                installs.add(() -> installAgent(cluster.name(), bootstrapServers));
            }
        }
        if (!installs.isEmpty()) {
            ParallelTaskRunner.run(installs, Federation.STARTS_AT_ONCE);
        }
        pods().values().forEach(pod -> {
            pod.awaitReady();
            progress.step(pod.name() + " ready after " + Federation.seconds(startNanos));
        });
    }

    /**
     * Keeps the DNS names of Services up to date with the topic {@code placements}, until the returned object is
     * closed.
     */
    PlacementFollower followPlacements(String bootstrapServers) {
        return PlacementFollower.start(bootstrapServers, this::placed);
    }

    private void placed(Placement placement) {
        List<String> clusters = Stream.of(CopyState.Serving, CopyState.Draining)
                .flatMap(state -> placement.copies().stream().filter(copy -> copy.state() == state))
                .map(Placement.PlacedCopy::cluster)
                .toList();
        network.setServingClusters(placement.component(), clusters);
    }

    /** Starts a cluster; returns when its nodes are ready. */
    private RealCluster start(TestbedClusterSpec cluster, boolean withLead) {
        List<Path> archives = new ArrayList<>(List.of(images.small()));
        if (options.agents()) {
            archives.add(images.agent().archive());
        }
        if (withLead) {
            archives.add(images.control().archive());
        }
        RealCluster started =
                RealCluster.start(network, cluster.name(), cluster.nodes(), archives, folder.resolve(cluster.name()));
        clusters.put(cluster.name(), started);
        return started;
    }

    public RealCluster cluster(String name) {
        return Optional.ofNullable(clusters.get(name))
                .orElseThrow(() -> new TestbedException("there is no cluster " + name));
    }

    /**
     * Runs {@link RealNode#forgetUnansweredConnections} on all nodes, so that calls lost in one phase of a test cannot
     * fail calls of the next phase.
     */
    public void forgetUnansweredConnections() {
        clusters.values().forEach(cluster -> cluster.nodes().forEach(RealNode::forgetUnansweredConnections));
    }

    /** Installs the agent's chart in a cluster. */
    private void installAgent(String cluster, String bootstrapServers) {
        install("qonnect-agent", "qonnect-agent", AGENTS, cluster, agentValues(cluster, bootstrapServers));
        add("agent-" + cluster, cluster, AGENTS, "agent");
    }

    /**
     * Enables the watchdog in the agent's chart of every cluster; returns when each cluster has a ready watchdog pod.
     */
    public void installWatchdogs(String bootstrapServers) {
        addedValues.put("watchdog.enabled", true);
        for (String cluster : clusters.keySet()) {
            install("qonnect-agent", "qonnect-agent", AGENTS, cluster, agentValues(cluster, bootstrapServers));
            add("watchdog-" + cluster, cluster, AGENTS, "watchdog");
        }
        clusters.keySet().forEach(cluster -> pod("watchdog-" + cluster).awaitReady());
    }

    /** Adds Camel K, KEDA and QONNECT's Kamelets to every cluster; returns when they work. */
    public void installCamelK(String bootstrapServers, ProgressListener progress) {
        CamelKInstaller setup = new CamelKInstaller(
                new CamelImages(progress), helm, core(), options.folder().resolve("camel-k"));
        progress.step("installing Camel K and KEDA in " + DisplayFormatter.count(clusters.size(), "cluster"));
        long startNanos = System.nanoTime();
        addedValues.put("kamelets.namespace", CamelKInstaller.NAMESPACE);
        List<Runnable> installs = new ArrayList<>();
        clusters.forEach((name, cluster) -> installs.add(() -> {
            setup.install(cluster);
            install("qonnect-agent", "qonnect-agent", AGENTS, name, agentValues(name, bootstrapServers));
            progress.step("Camel K and KEDA work in " + name + " after " + Federation.seconds(startNanos));
        }));
        ParallelTaskRunner.run(installs, Federation.STARTS_AT_ONCE);
    }

    /**
     * Switches the agents to another {@link ConnectivityDriverType}, the mechanism that routes calls between clusters. Upgrades the
     * agent's chart in every cluster, which also grants the permissions that the driver needs.
     */
    public void useDriver(ConnectivityDriverType driver, String bootstrapServers) {
        addedValues.put("connectivity.driver", driver.id());
        for (String cluster : clusters.keySet()) {
            install("qonnect-agent", "qonnect-agent", AGENTS, cluster, agentValues(cluster, bootstrapServers));
        }
    }

    /**
     * Lets the agent of one cluster keep deleted claims for a while; returns when its new pod is ready.
     *
     * @param retention the chart's value {@code claimRetention}, such as {@code 24h}
     */
    public void retainClaims(String cluster, String retention, String bootstrapServers) {
        QonnectPodProcess agent = pod("agent-" + cluster);
        String oldPod = agent.podName();
        Map<String, Object> values = agentValues(cluster, bootstrapServers);
        values.put("claimRetention", retention);
        install("qonnect-agent", "qonnect-agent", AGENTS, cluster, values);
        agent.awaitSuccessorOf(oldPod);
    }

    private Map<String, Object> agentValues(String cluster, String bootstrapServers) {
        Map<String, Object> values = values(bootstrapServers, TestbedImages.AGENT, images.agent());
        values.put("cluster", cluster);
        if (options.links()) {
            values.put("connectivity.driver", ConnectivityDriverType.SERVICE.id());
            values.put("connectivity.expose", ServiceExposureMode.NODES.id());
        }
        values.putAll(addedValues);
        return values;
    }

    /** Installs the chart with one lead and one Streams instance in a cluster. */
    private void installControl(int number, String cluster, String bootstrapServers, String etcdEndpoints) {
        Map<String, Object> values = values(bootstrapServers, TestbedImages.CONTROL, images.control());
        values.put("etcd.endpoints", etcdEndpoints);
        values.put("lead.replicas", 1);
        values.put("streams.replicas", 1);
        if (options.sealing()) {
            createKeySecret(cluster);
            values.put("sealing.enabled", true);
            values.put("sealing.keySecret", KEYS);
        }
        // the release name includes the number, so that pod names differ between clusters: Kafka identifies a Streams
        // instance by its pod name
        install("qonnect-control", CONTROL + "-" + number, CONTROL, cluster, values);
        add("lead-" + number, cluster, CONTROL, "lead");
        add("streams-" + number, cluster, CONTROL, "streams");
    }

    private Map<String, Object> values(String bootstrapServers, String repository, ProductImage image) {
        Map<String, Object> values = new TreeMap<>();
        values.put("kafka.bootstrapServers", bootstrapServers);
        values.put("image.repository", repository);
        values.put("image.tag", image.tag());
        values.put("profile", options.profile());
        if (options.metrics()) {
            values.put("metrics.enabled", true);
            values.put("metrics.host", "0.0.0.0");
        }
        return values;
    }

    private void install(String chart, String release, String namespace, String cluster, Map<String, Object> values) {
        helm.install(chart, release, namespace, cluster(cluster).kubeconfig(), values);
    }

    /**
     * Returns the metrics address of each process, as {@code HOST:PORT}. Processes in clusters that do not answer are
     * left out.
     */
    Map<String, String> metricsAddresses() {
        Map<String, String> addresses = new TreeMap<>();
        if (options.metrics()) {
            pods.forEach((name, part) ->
                    part.address().ifPresent(address -> addresses.put(name, address + ":" + METRICS_PORT)));
        }
        return addresses;
    }

    private void add(String name, String cluster, String namespace, String component) {
        RealCluster in = cluster(cluster);
        Path log = options.folder().resolve("logs").resolve(name + ".log");
        QonnectPodProcess part = new QonnectPodProcess(name, in.view(), namespace, component, log);
        pods.put(name, part);
        synchronized (logs) {
            logs.add(PodLogCopier.follow(part, namespace, in.kubeconfig()));
        }
    }

    /** Returns the product's pods by name: {@code agent-CLUSTER}, {@code lead-1}, {@code streams-1}. */
    public Map<String, QonnectPodProcess> pods() {
        return new TreeMap<>(pods);
    }

    /** Returns the QONNECT process with the given name, such as {@code lead-1}; throws if there is none. */
    public QonnectPodProcess pod(String name) {
        return Optional.ofNullable(pods.get(name))
                .orElseThrow(() -> new TestbedException("there is no pod " + name + " in this federation"));
    }

    /** Returns the product's pods in a cluster. */
    List<QonnectPodProcess> podsIn(String cluster) {
        return pods.values().stream()
                .filter(pod -> pod.cluster().cluster().equals(cluster))
                .toList();
    }

    /** Finds a QONNECT process by its name, such as {@code lead-1}, or by the name of its current pod. */
    Optional<ManagedProcess> find(String name) {
        return Optional.<ManagedProcess>ofNullable(pods.get(name))
                .or(() -> pods.values().stream()
                        .filter(pod -> pod.podName().equals(name))
                        .map(pod -> (ManagedProcess) pod)
                        .findFirst());
    }

    /** Returns the memory in use by all processes of the federation, in bytes, without the page cache. */
    public long memory() {
        return new ControlGroup(network.prefix()).memory();
    }

    /** Ends all clusters and removes the network. Files are kept. */
    @Override
    public void close() {
        synchronized (logs) {
            logs.forEach(PodLogCopier::close);
        }
        network.close();
    }

    /** Copies the keys into a cluster. The leads run in several clusters, in each of which the chart would make other keys. */
    private void createKeySecret(String cluster) {
        ObjectNode namespace =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", CONTROL);
        cluster(cluster).view().create(ApiResource.NAMESPACES, null, namespace);
        Keyring keys = new KeyringEditor(new FileKeyringStore(options.keysFile())).keys();
        cluster(cluster)
                .view()
                .create(new ApiResource("v1", "secrets"), CONTROL, SecretKeyringStore.manifest(KEYS, keys));
    }
}
