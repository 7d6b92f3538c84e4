package io.qonnect.testbed.real;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The network of one federation with real nodes: a central (core) machine to which all clusters are linked. Everything
 * is in network namespaces whose names begin with {@link #prefix()}. The host gets one interface and one route, which
 * lead to all nodes, pods and Services.
 */
public final class VirtualNodeNetwork implements AutoCloseable {
    /** Folder in which {@code ip netns exec} looks for each namespace's {@code resolv.conf}. */
    private static final Path RESOLVERS = Path.of("/etc/netns");

    private final AddressPlan plan;
    private final ControlGroups groups;
    private final SimulatedMachine core;
    private final KubernetesBinaries programs;
    private final ClusterSetDnsPublisher names;
    private final ImageStore images;
    private final Map<String, Integer> clusters = new HashMap<>();
    private boolean closed;

    private VirtualNodeNetwork(
            AddressPlan plan, ControlGroups groups, SimulatedMachine core, KubernetesBinaries programs, Path folder) {
        this.programs = programs;
        this.names = new ClusterSetDnsPublisher(folder);
        this.images = new ImageStore(core, folder);
        this.plan = plan;
        this.groups = groups;
        this.core = core;
    }

    /**
     * Creates a network without clusters.
     *
     * @param folder folder of the federation, by which {@link #remove} finds the network
     * @throws TestbedException with instructions if this machine lacks a requirement
     */
    public static VirtualNodeNetwork create(Path folder) {
        HostRequirements.missing().ifPresent(problem -> {
            throw new TestbedException(problem);
        });
        KubernetesBinaries programs = KubernetesBinaries.find();
        ControlGroups groups = ControlGroups.ofMachine();
        AddressPlan plan = claim(folder);
        try {
            groups.create(plan.prefix());
            groups.raiseCpuWeight(plan.prefix());
            SimulatedMachine core = SimulatedMachine.create(plan.prefix(), plan.prefix(), groups);
            Path own = folder.toAbsolutePath().resolve("network");
            VirtualNodeNetwork network = new VirtualNodeNetwork(plan, groups, core, programs, own);
            network.linkHost();
            network.startDns(own);
            // pods outlive the process that started their node, for example after an interrupt, so a shutdown hook
            // kills the pods
            Runtime.getRuntime().addShutdownHook(new Thread(network::close, "real-network-end"));
            return network;
        } catch (RuntimeException failed) {
            remove(plan, groups);
            throw failed;
        }
    }

    /** Claims the first address range that neither another federation nor the host's routes use. */
    private static AddressPlan claim(Path folder) {
        List<Subnet> routed = routed(SystemCommandRunner.run("ip", "-4", "-o", "route", "show", "table", "all"));
        for (AddressPlan plan : AddressPlan.all()) {
            if (routed.stream().noneMatch(plan.range()::overlaps) && AddressRangeRegistry.take(plan, folder)) {
                return plan;
            }
        }
        throw new TestbedException(
                "no address range is free for real nodes: this host routes all of 10.128.0.0 to 10.250.255.255"
                        + " and 100.64.0.0 to 100.127.255.255");
    }

    /** Returns the targets of the host's routes, without default routes. */
    static List<Subnet> routed(String routes) {
        return Pattern.compile(
                        "^(?:(?:local|broadcast|unreachable|blackhole|prohibit) )?(\\d[\\d./]*)(?=\\s|$)",
                        Pattern.MULTILINE)
                .matcher(routes)
                .results()
                .map(found -> Subnet.parse(found.group(1)))
                .filter(subnet -> subnet.bits() >= Byte.SIZE)
                .toList();
    }

    private void linkHost() {
        String device = plan.prefix();
        SystemCommandRunner.run(
                "ip", "link", "add", device, "type", "veth", "peer", "name", "host", "netns", core.name());
        core.ip("addr add " + plan.core() + " peer " + plan.host() + " dev host", "link set host up");
        SystemCommandRunner.run("ip", "addr", "add", plan.host(), "peer", plan.core(), "dev", device);
        SystemCommandRunner.run("ip", "link", "set", device, "up");
        SystemCommandRunner.run("ip", "route", "add", plan.range().toString(), "via", plan.core(), "dev", device);
    }

    /**
     * Starts the DNS server of the network's central machine. Processes there use it through the {@code resolv.conf} in
     * {@code /etc/netns}.
     */
    private void startDns(Path folder) {
        Path configuration = folder.resolve("Corefile");
        ConfigFiles.write(configuration, CoreDnsConfig.ofCore(plan.core(), names.ofCore()));
        ConfigFiles.write(Folders.create(resolver(plan)).resolve("resolv.conf"), "nameserver " + plan.core() + "\n");
        List<String> command = List.of(programs.dns().toString(), "-conf", configuration.toString());
        ChildProcess.start(core.inside(new ChildProcessSpec(
                "core-dns", command, Map.of("GOMAXPROCS", "1"), folder.resolve("dns.log"), false)));
    }

    private static Path resolver(AddressPlan plan) {
        return RESOLVERS.resolve(plan.prefix());
    }

    /**
     * Returns the name of the central machine's network namespace, for example {@code qn131}. The names of the
     * federation's other namespaces begin with this name.
     */
    public String prefix() {
        return plan.prefix();
    }

    /**
     * Returns the address of Kafka, etcd and clients, for example {@code 10.131.0.1}, reachable from the host, all
     * nodes and all pods.
     */
    public String coreAddress() {
        return plan.core();
    }

    /** Wraps a process specification so that the process runs in the network namespace of Kafka and etcd. */
    public ChildProcessSpec inCore(ChildProcessSpec spec) {
        return core.insideWithNames(spec);
    }

    /**
     * Returns the current addresses of a Service in all clusters with a ready endpoint, as DNS resolves it outside the
     * clusters.
     *
     * @param service name and namespace, for example {@code productpage.bookinfo}
     */
    public List<String> addresses(String service) {
        return names.addresses(service);
    }

    /** Sets the clusters to which the names of a component's Services resolve, the best first. */
    public void setServingClusters(ComponentKey component, List<String> in) {
        names.setServingClusters(component, in);
    }

    ClusterSetDnsPublisher names() {
        return names;
    }

    ImageStore images() {
        return images;
    }

    KubernetesBinaries programs() {
        return programs;
    }

    /** Creates the machine of a cluster's control plane and links it to the network's central machine. */
    synchronized ClusterMachines join(String cluster) {
        int index = 0;
        while (clusters.containsValue(index)) {
            index++;
        }
        ClusterAddresses addresses = plan.cluster(index);
        clusters.put(cluster, index);
        SimulatedMachine control = SimulatedMachine.create(plan.prefix() + "-" + cluster, plan.prefix(), groups);
        String device = "cluster" + index;
        NetworkLink link = NetworkLink.create(core, device, plan.core(), control, addresses.control());
        core.ip("route add " + addresses.range() + " via " + addresses.control() + " dev " + device);
        return new ClusterMachines(addresses, control, link);
    }

    /** Frees a removed cluster's address range for reuse, and drops its Services from DNS. */
    synchronized void leave(String cluster) {
        clusters.remove(cluster);
        names.remove(cluster);
    }

    /** Kills all processes in the network, remaining clusters included, and removes the network. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            names.close();
            remove(plan, groups);
        }
    }

    /**
     * Removes what the federation in the given folder left behind when its process was killed: processes, pods, mounts,
     * control groups and namespaces. Files in the folder are kept. Does nothing if there are no leftovers.
     */
    public static void remove(Path folder) {
        for (AddressPlan plan : AddressRangeRegistry.of(folder)) {
            remove(plan, ControlGroups.ofMachine());
        }
    }

    private static void remove(AddressPlan plan, ControlGroups groups) {
        groups.kill(plan.prefix());
        if (SystemCommandRunner.tryRun("ip", "link", "show", plan.prefix()).ok()) {
            SystemCommandRunner.run("ip", "link", "delete", plan.prefix());
        }
        for (String namespace : namespaces(plan)) {
            SystemCommandRunner.run("ip", "netns", "delete", namespace);
        }
        groups.remove(plan.prefix());
        Folders.delete(resolver(plan));
        Folders.deleteIfEmpty(RESOLVERS);
        AddressRangeRegistry.release(plan);
    }

    private static List<String> namespaces(AddressPlan plan) {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("/run/netns"))) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.equals(plan.prefix()) || name.startsWith(plan.prefix() + "-"))
                    .forEach(names::add);
        } catch (IOException none) {
            return List.of();
        }
        return names;
    }
}
