package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One node: containerd, kubelet and kube-proxy on their own simulated machine. The three processes share a private
 * {@code /run} and {@code /var}. They also share a private mount namespace, so that all mounts disappear when the last
 * process ends.
 */
public final class RealNode {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<String, String> ONE_THREAD = Map.of("GOMAXPROCS", "1");

    private static final String MOUNTS = "mounts";
    private static final String CONTAINERD = "containerd";
    private static final String KUBELET = "kubelet";
    private static final String PROXY = "proxy";

    /**
     * Shell script that creates the node's mounts and then sleeps, because a mount namespace lasts only as long as a
     * process uses it. One mount replaces {@code resolv.conf}, so that the node uses its cluster's DNS server, which
     * forwards no queries. The script allows for a host whose {@code resolv.conf} is a symbolic link into {@code /run}.
     */
    private static final String MAKE_MOUNTS = """
            set -e
            mount --make-rshared /
            mount -t tmpfs -o mode=755 tmpfs /run
            mkdir /run/lock
            resolver=$(readlink -m /etc/resolv.conf)
            case "$resolver" in /run/*) install -D /dev/null "$resolver" ;; esac
            [ ! -e "$resolver" ] || mount --bind "$0/resolv.conf" "$resolver"
            for part in cpu node; do
              [ ! -d /sys/devices/system/$part ] || mount --bind "$0/hardware/$part" /sys/devices/system/$part
            done
            mount --bind "$0/hardware/meminfo" /proc/meminfo
            for part in lib log; do
              mkdir -p "$0/var/$part" "$0/var/work-$part"
              mount -t overlay -o "lowerdir=/var/$part,upperdir=$0/var/$part,workdir=$0/var/work-$part" overlay /var/$part
            done
            mkdir -p /var/lib/kubelet /var/log/pods
            mount -o loop "$0/hardware/disk.img" /var/lib/kubelet
            mkdir -p /var/lib/kubelet/logs
            for volume in $(seq "$1"); do mkdir -p "$2/$volume"; done
            mount --bind /var/lib/kubelet/logs /var/log/pods
            %s
            echo $$ >"$0/mounts.new"
            mv "$0/mounts.new" "$0/mounts.pid"
            exec sleep infinity
            """.formatted(LocalPathDisk.MOUNT);

    private final String cluster;
    private final String name;
    private final NodeConfigFiles files;
    private final NetworkLink link;
    private final KubernetesBinaries programs;
    private final Path kubeconfig;
    private final Path proxyKubeconfig;
    private final Map<String, ChildProcess> processes = new LinkedHashMap<>();

    RealNode(
            String cluster,
            String name,
            NodeConfigFiles files,
            NetworkLink link,
            KubernetesBinaries programs,
            Path kubeconfig,
            Path proxyKubeconfig) {
        this.cluster = cluster;
        this.name = name;
        this.files = files;
        this.link = link;
        this.programs = programs;
        this.kubeconfig = kubeconfig;
        this.proxyKubeconfig = proxyKubeconfig;
    }

    public String name() {
        return name;
    }

    /** Returns the address, for example {@code 10.131.16.11}. */
    public String address() {
        return files.address();
    }

    /** Returns the folder in which the node's containerd keeps its images. */
    Path images() {
        return files.containers();
    }

    /** Starts containerd on its stored data, unless it is already running. */
    synchronized void startRuntime() {
        if (isAlive(CONTAINERD)) {
            return;
        }
        if (!isAlive(MOUNTS)) {
            startMounts();
        }
        ChildProcess containerd = start(
                CONTAINERD, List.of("containerd", "--config", files.containerd().toString()));
        Path socket = fromHost(NodeConfigFiles.SOCKET);
        ReadinessWaiter.await(containerd, TIMEOUT, () -> Files.exists(socket));
    }

    private void startMounts() {
        files.write();
        try {
            Files.deleteIfExists(mountsPid());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        List<String> command = List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                MAKE_MOUNTS,
                files.folder().toString(),
                Integer.toString(LocalVolumeProvisioner.COUNT),
                LocalVolumeProvisioner.FOLDER);
        ChildProcess mounts = ChildProcess.start(link.lower().inside(spec(MOUNTS, command)));
        processes.put(MOUNTS, mounts);
        ReadinessWaiter.await(mounts, TIMEOUT, () -> Files.exists(mountsPid()));
    }

    /** Starts kubelet and kube-proxy, unless they are already running. */
    synchronized void startAgents() {
        startKubelet();
        if (!isAlive(PROXY)) {
            start(
                    PROXY,
                    List.of(
                            programs.proxy().toString(),
                            "--kubeconfig=" + proxyKubeconfig,
                            "--hostname-override=" + name,
                            "--bind-address=" + address(),
                            "--healthz-bind-address=127.0.0.1",
                            "--metrics-bind-address=127.0.0.1",
                            // 0 keeps kube-proxy from changing settings of the host's kernel
                            "--conntrack-max-per-core=0",
                            "--conntrack-tcp-timeout-established=0",
                            "--conntrack-tcp-timeout-close-wait=0",
                            "--detect-local-mode=BridgeInterface",
                            "--pod-bridge-interface=" + NodeConfigFiles.BRIDGE));
        }
    }

    /** Starts the kubelet, unless it is already running. */
    public synchronized void startKubelet() {
        if (!isAlive(KUBELET)) {
            start(
                    KUBELET,
                    List.of(
                            programs.kubelet().toString(),
                            "--config=" + files.kubelet(),
                            "--kubeconfig=" + kubeconfig,
                            "--cert-dir=" + files.folder().resolve("cert"),
                            "--hostname-override=" + name,
                            "--node-ip=" + address()));
        }
    }

    /** Kills the kubelet. Pods keep running without supervision. */
    public synchronized void stopKubelet() {
        process(KUBELET).kill();
    }

    /** Restarts containerd. Pods keep running. */
    public synchronized void restartContainerd() {
        process(CONTAINERD).kill();
        startRuntime();
    }

    /** Sends SIGKILL to the processes of a container, given the container id from the pod's status. */
    public void killContainer(String id) {
        runWithMounts(
                "ctr", "--namespace=k8s.io", "tasks", "kill", "--all", "--signal=KILL", id.replaceFirst(".*://", ""));
    }

    /** Drops all packets from and to this node. */
    public void cutOff() {
        link.cut();
    }

    /** Lets packets from and to this node pass again after {@link #cutOff()}. */
    public void reconnect() {
        link.restore();
    }

    /**
     * Deletes the conntrack entries of connections that were never answered. Linux keeps such an entry for two minutes,
     * and sends a new connection from the same source port to the same dead end, even if the Service has working
     * endpoints by then.
     */
    public void forgetUnansweredConnections() {
        // `conntrack -D` also fails if nothing matches, while `conntrack -C` fails only without access to the table
        link.lower().run("sh", "-c", "conntrack -D -p tcp --state SYN_SENT || conntrack -C");
    }

    /** Runs a command in the node's network namespace, such as {@code conntrack -L}, and returns its output. */
    public String runInNetwork(String... command) {
        return link.lower().run(command);
    }

    /** Kills all processes on the node at once, its pods included, as a power cut would. Stored data is kept. */
    public synchronized void kill() {
        link.lower().kill();
        processes.values().forEach(ChildProcess::kill);
    }

    /** Starts all processes of the node that do not run. */
    public void restart() {
        startRuntime();
        startAgents();
    }

    /**
     * Changes processors and memory of the node, and restarts the kubelet so that it detects the change. Pods keep
     * running.
     */
    synchronized void resize(NodeSpec spec) {
        if (files.hardware().set(spec) && isAlive(KUBELET)) {
            stopKubelet();
            startKubelet();
        }
    }

    /** Fills the node's disk until the kubelet evicts pods. */
    public void fillDisk() {
        String[] free = runWithMounts("stat", "-f", "-c", "%a %S", NodeConfigFiles.DISK)
                .strip()
                .split(" ", 2);
        long bytes = Long.parseLong(free[0]) * Long.parseLong(free[1]);
        runWithMounts("fallocate", "-l", Long.toString(bytes - bytes / 50), fillerFile());
    }

    /** Frees the disk space that {@link #fillDisk()} has taken. */
    public void freeDisk() {
        runWithMounts("rm", "-f", fillerFile());
    }

    /** Returns the disk with the node's volumes of the class {@value LocalPathProvisioner#CLASS}. */
    public LocalPathDisk localPathDisk() {
        return new LocalPathDisk(this, files.folder());
    }

    /** Returns the path by which this machine reaches a file of the running node. */
    Path fromHost(String file) {
        return Path.of("/proc/" + process(MOUNTS).pid() + "/root" + file);
    }

    private String fillerFile() {
        return NodeConfigFiles.DISK + "/filler";
    }

    /** Runs a command in the node's mount namespace, waits for it, and returns its output. */
    String runWithMounts(String... command) {
        List<String> all = new ArrayList<>(
                List.of("nsenter", "--mount=/proc/" + process(MOUNTS).pid() + "/ns/mnt"));
        all.addAll(List.of(command));
        return SystemCommandRunner.run(all, "");
    }

    /** Lets the node pull images from a registry at {@code HOST:PORT} that speaks plain HTTP. */
    public void trustRegistry(String address) {
        files.trust(address);
    }

    /** Adds a CNI plugin for the pods that start from now on. */
    public void addNetworkPlugin(Path plugin, JsonNode settings) {
        files.chain(plugin, settings);
    }

    /** Imports the images of a {@code docker save} archive from this machine. */
    public void importImage(Path archive) {
        runWithMounts(
                "ctr",
                "--namespace=k8s.io",
                "images",
                "import",
                archive.toAbsolutePath().toString());
    }

    synchronized List<ChildProcess> processes() {
        return List.copyOf(processes.values());
    }

    private synchronized ChildProcess process(String what) {
        return Objects.requireNonNull(processes.get(what), () -> what + " of " + name + " was never started");
    }

    private boolean isAlive(String what) {
        ChildProcess process = processes.get(what);
        return process != null && process.alive();
    }

    private ChildProcess start(String what, List<String> command) {
        ChildProcess process = ChildProcess.start(link.lower().insideWithMounts(spec(what, command), mountsPid()));
        processes.put(what, process);
        return process;
    }

    private Path mountsPid() {
        return files.folder().resolve("mounts.pid");
    }

    private ChildProcessSpec spec(String what, List<String> command) {
        Path log = files.folder().resolve(what + ".log");
        return new ChildProcessSpec(cluster + "-" + name + "-" + what, command, ONE_THREAD, log, false);
    }
}
