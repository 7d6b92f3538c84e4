package io.qonnect.testbed.real;

import io.qonnect.testbed.TestbedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The control groups (cgroups) of this machine. The testbed uses control groups to find all processes of a node,
 * regardless of their parent process. Kubelets use control groups to limit pods. Supports version 2 (a single tree) and
 * version 1 (one tree per kind of resource).
 */
final class ControlGroups {
    private static final String PROCESSES = "cgroup.procs";
    private static final String CONTROLLERS = "cgroup.controllers";
    private static final long KILL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long ENTRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final List<Path> trees;

    ControlGroups(List<Path> trees) {
        this.trees = List.copyOf(trees);
    }

    /** Returns the mounted control groups. */
    static ControlGroups ofMachine() {
        try (Stream<String> mounts = Files.lines(Path.of("/proc/mounts"))) {
            return new ControlGroups(trees(mounts));
        } catch (IOException failed) {
            throw new TestbedException("control groups cannot be found in /proc/mounts", failed);
        }
    }

    static List<Path> trees(Stream<String> mounts) {
        return mounts.map(line -> line.split(" ", 4))
                .filter(parts -> parts.length > 2 && (parts[2].equals("cgroup") || parts[2].equals("cgroup2")))
                .map(parts -> Path.of(parts[1]))
                .toList();
    }

    List<Path> trees() {
        return trees;
    }

    /**
     * Creates a group and its parent groups. Each new group inherits processors, memory nodes and controllers from its
     * parent.
     */
    void create(String group) {
        for (Path tree : trees) {
            Path above = tree;
            for (Path part : Path.of(group)) {
                Path folder = above.resolve(part);
                try {
                    enableControllers(above);
                    Files.createDirectories(folder);
                    inheritCpuset(above, folder);
                } catch (IOException failed) {
                    throw new TestbedException("the control group " + folder + " could not be made", failed);
                }
                above = folder;
            }
        }
    }

    /**
     * Gives a group four times the default CPU weight. Otherwise a whole federation would get only as much CPU time as
     * a single process outside of it. A much higher weight would starve the CLI for minutes when the federation is
     * busy.
     */
    void raiseCpuWeight(String group) {
        for (Path tree : trees) {
            try {
                writeIfThere(tree.resolve(group).resolve("cpu.shares"), "4096");
                writeIfThere(tree.resolve(group).resolve("cpu.weight"), "400");
            } catch (IOException failed) {
                throw new TestbedException(
                        "the control group " + tree.resolve(group) + " could not be changed", failed);
            }
        }
    }

    private static void writeIfThere(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            Files.writeString(file, text);
        }
    }

    /** Enables all controllers for child groups, which version 2 requires. */
    private static void enableControllers(Path above) throws IOException {
        Path controllers = above.resolve(CONTROLLERS);
        if (Files.exists(controllers)) {
            String all = Stream.of(Files.readString(controllers).split("\\s+"))
                    .filter(name -> !name.isEmpty())
                    .map(name -> "+" + name)
                    .collect(Collectors.joining(" "));
            if (!all.isEmpty()) {
                Files.writeString(above.resolve("cgroup.subtree_control"), all);
            }
        }
    }

    /**
     * Copies the cpuset (processors and memory nodes) from the parent. In version 1, a group with an empty cpuset
     * accepts no process.
     */
    private static void inheritCpuset(Path above, Path folder) throws IOException {
        for (String file : List.of("cpuset.cpus", "cpuset.mems")) {
            if (Files.exists(folder.resolve(file)) && !Files.exists(folder.resolve(CONTROLLERS))) {
                Files.writeString(folder.resolve(file), Files.readString(above.resolve(file)));
            }
        }
    }

    /** Returns the files to which a process writes its id to join the group. */
    List<Path> processFiles(String group) {
        return trees.stream()
                .map(tree -> tree.resolve(group).resolve(PROCESSES))
                .toList();
    }

    /** Returns the ids of all processes in a group and its descendants. */
    Set<Long> processes(String group) {
        Set<Long> found = new TreeSet<>();
        folders(group).forEach(folder -> found.addAll(members(folder)));
        found.remove(0L); // id 0 denotes a process in another pid namespace
        return found;
    }

    private static List<Long> members(Path folder) {
        try {
            return Files.readAllLines(folder.resolve(PROCESSES)).stream()
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException gone) {
            return List.of(); // the group was removed by the kubelet or runc, which delete empty groups
        }
    }

    /**
     * Kills all processes in a group and its descendants, including processes that start meanwhile. Once the groups are
     * empty, waits up to a few seconds for the killed processes to be reaped.
     */
    void kill(String group) {
        long end = System.nanoTime() + KILL_NANOS;
        Set<ProcessHandle> killed = new HashSet<>();
        for (Set<Long> left = processes(group); !left.isEmpty(); left = processes(group)) {
            if (System.nanoTime() - end > 0) {
                throw new TestbedException("processes " + left + " of " + group + " survived SIGKILL");
            }
            left.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).forEach(killed::add);
            killed.forEach(ProcessHandle::destroyForcibly);
            pause();
        }
        long deadline = System.nanoTime() + ENTRY_NANOS;
        while (killed.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() - deadline < 0) {
            pause();
        }
    }

    /** Removes a group and its descendants, which must not contain any processes. */
    void remove(String group) {
        for (Path folder : folders(group)) {
            try {
                Files.deleteIfExists(folder);
            } catch (IOException failed) {
                throw new TestbedException("the control group " + folder + " could not be removed", failed);
            }
        }
    }

    /** Returns the folders of a group and its descendants in all trees, the deepest first. */
    private List<Path> folders(String group) {
        List<Path> folders = new ArrayList<>();
        trees.forEach(tree -> collect(tree.resolve(group).toFile(), folders));
        return folders;
    }

    /** Collects a folder and its subfolders, which other processes may delete meanwhile. */
    private static void collect(File folder, List<Path> found) {
        File[] below = folder.listFiles(File::isDirectory);
        if (below != null) {
            Stream.of(below).forEach(part -> collect(part, found));
            found.add(folder.toPath());
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(5);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while ending processes", interrupted);
        }
    }
}
