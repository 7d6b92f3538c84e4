package io.qonnect.testbed.real;

import io.qonnect.testbed.process.ChildProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A simulated machine: a network namespace, and a control group that contains all its processes.
 *
 * @param name name of the network namespace
 * @param federation parent control group
 */
record SimulatedMachine(String name, String federation, ControlGroups groups) {
    private static final String DAEMONS = "/system";

    /** Creates a machine with a loopback interface and IP forwarding. */
    static SimulatedMachine create(String name, String federation, ControlGroups groups) {
        SimulatedMachine machine = new SimulatedMachine(name, federation, groups);
        SystemCommandRunner.run("ip", "netns", "add", name);
        machine.ip("link set lo up");
        machine.run("sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward");
        groups.create(machine.group() + DAEMONS);
        return machine;
    }

    /** Returns the machine's control group. The kubelet creates the groups of its pods below it. */
    String group() {
        return federation + "/" + name;
    }

    /** Runs {@code ip} commands on the machine, such as {@code route add default via 10.0.0.1}. */
    void ip(String... lines) {
        SystemCommandRunner.run(List.of("ip", "-n", name, "-batch", "-"), String.join("\n", lines) + "\n");
    }

    /** Runs a short command in the machine's network namespace. */
    String run(String... command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + name));
        all.addAll(List.of(command));
        return SystemCommandRunner.run(all, "");
    }

    /**
     * Wraps a process specification so that the process runs in the machine's network namespace and control group. The
     * wrapper does not change the process id.
     */
    ChildProcessSpec inside(ChildProcessSpec spec) {
        return inside(spec, "nsenter --net=/run/netns/" + name, "sh");
    }

    /**
     * Wraps a process specification so that the process runs on this machine (see {@link #inside}) and uses the
     * machine's own {@code resolv.conf}. {@code ip netns exec} mounts that file from {@code /etc/netns}.
     */
    ChildProcessSpec insideWithNames(ChildProcessSpec spec) {
        return inside(spec, "ip netns exec " + name, "sh");
    }

    /**
     * Wraps a process specification so that the process runs on this machine (see {@link #inside}) and in the mount
     * namespace of another process.
     *
     * @param pidFile file that holds the other process's id by the time the wrapped process starts
     */
    ChildProcessSpec insideWithMounts(ChildProcessSpec spec, Path pidFile) {
        return inside(
                spec,
                "nsenter --net=/run/netns/" + name + " --mount=\"/proc/$(cat \"$0\")/ns/mnt\"",
                pidFile.toString());
    }

    private ChildProcessSpec inside(ChildProcessSpec spec, String enter, String zero) {
        String join = groups.processFiles(group() + DAEMONS).stream()
                .map(file -> "echo $$ >" + file + " && ")
                .collect(Collectors.joining());
        List<String> command = new ArrayList<>(List.of("sh", "-c", join + "exec " + enter + " \"$@\"", zero));
        command.addAll(spec.command());
        return new ChildProcessSpec(spec.name(), command, spec.environment(), spec.log(), spec.detached());
    }

    /** Kills all processes on the machine. */
    void kill() {
        groups.kill(group());
    }

    /** Kills all processes on the machine and removes the machine, including its ends of all network links. */
    void remove() {
        kill();
        SystemCommandRunner.run("ip", "netns", "delete", name);
        groups.remove(group());
    }
}
