package io.qonnect.testbed.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks whether this machine meets the requirements for running real nodes. */
public final class HostRequirements {
    private static final List<Path> NETWORK_PLUGINS =
            List.of(Path.of("/opt/cni/bin"), Path.of("/usr/lib/cni"), Path.of("/usr/libexec/cni"));

    /** Required programs, each with its package in Debian and Ubuntu. */
    private static final Map<String, String> PACKAGES = new LinkedHashMap<>(Map.of(
            "containerd", "containerd",
            "ctr", "containerd",
            "runc", "runc",
            "iptables", "iptables",
            "ip", "iproute2",
            "nsenter", "util-linux",
            "mkfs.ext4", "e2fsprogs"));

    private HostRequirements() {}

    /** Returns the folder of the CNI plugins. */
    static Path networkPlugins() {
        return NETWORK_PLUGINS.stream()
                .filter(folder -> Files.isExecutable(folder.resolve("bridge")))
                .findFirst()
                .orElse(NETWORK_PLUGINS.get(0));
    }

    /** Returns the first missing requirement, with instructions; empty if real nodes can be started. */
    public static Optional<String> missing() {
        return Stream.<Supplier<Optional<String>>>of(
                        HostRequirements::missingCapability,
                        HostRequirements::missingPackages,
                        KubernetesBinaries::missing)
                .map(Supplier::get)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the first missing privilege or kernel feature. Installing a package cannot provide either. */
    public static Optional<String> missingCapability() {
        if (!Files.exists(Path.of("/proc/self/ns/net"))) {
            return Optional.of("Real nodes need Linux.");
        }
        if (KubernetesBinaries.findProgram("unshare").isPresent()
                && !SystemCommandRunner.tryRun("unshare", "--mount", "--net", "true")
                        .ok()) {
            return Optional.of("Real nodes need the right to make mounts and network namespaces:"
                    + " run this as root, in a container as a privileged one.");
        }
        if (!kernelSupports("overlay")) {
            return Optional.of("Real nodes need the overlay file system: modprobe overlay");
        }
        if (!Files.exists(Path.of("/dev/loop-control"))) {
            return Optional.of("Real nodes need loop devices for their disks: modprobe loop");
        }
        List<Path> groups = ControlGroups.ofMachine().trees();
        if (groups.isEmpty() || groups.stream().anyMatch(tree -> !Files.isWritable(tree))) {
            return Optional.of("Real nodes need control groups that they can write to, under /sys/fs/cgroup:"
                    + " mount them, in a container run a privileged one.");
        }
        return Optional.empty();
    }

    private static boolean kernelSupports(String fileSystem) {
        try (Stream<String> known = Files.lines(Path.of("/proc/filesystems"))) {
            return known.anyMatch(line -> line.endsWith("\t" + fileSystem));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static Optional<String> missingPackages() {
        Set<String> missing = new TreeSet<>();
        PACKAGES.forEach((program, name) -> {
            if (KubernetesBinaries.findProgram(program).isEmpty()) {
                missing.add(name);
            }
        });
        if (!Files.isExecutable(networkPlugins().resolve("bridge"))) {
            missing.add("containernetworking-plugins");
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("Real nodes need programs that are not installed: apt-get install "
                        + String.join(" ", missing));
    }
}
