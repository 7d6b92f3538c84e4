package io.qonnect.testbed.real;

import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The hardware that a node's kubelet sees: a separate disk, and files that are mounted over the kernel's reports of
 * processors and memory. A node can therefore appear larger or smaller than the host machine.
 *
 * @param folder folder with {@code cpu}, {@code meminfo} and {@code disk.img}
 */
record FakeHardware(Path folder) {
    /**
     * Ratio of disk size to usable storage: the kubelet keeps a tenth of the disk free, and the file system needs some
     * space.
     */
    private static final double DISK_PER_STORAGE = 1.12;

    /**
     * Writes the files that make the kubelet see the node's CPU count and memory, and returns whether either has
     * changed. Creates the disk image on the first call, and never resizes it.
     */
    boolean set(NodeSpec node) {
        long processors = number(node.cpu());
        String memory = """
            MemTotal: %1$d kB
            MemFree: %1$d kB
            MemAvailable: %1$d kB
            SwapTotal: 0 kB
            """.formatted(number(node.memory()) / 1024);
        Path cpu = Folders.create(folder.resolve("cpu"));
        Path meminfo = folder.resolve("meminfo");
        try {
            boolean same =
                    Files.exists(meminfo) && Files.readString(meminfo).equals(memory) && processors == count(cpu);
            if (!same) {
                // overwrite the file in place, because a bind mount would not show a replacement file
                Files.writeString(meminfo, memory);
                for (long i = count(cpu); i < processors; i++) {
                    Files.createDirectory(cpu.resolve("cpu" + i));
                }
                for (long i = count(cpu); i > processors; i--) {
                    Files.delete(cpu.resolve("cpu" + (i - 1)));
                }
            }
            makeDisk(number(node.storage()));
            return !same;
        } catch (IOException failed) {
            throw new TestbedException("cannot write the hardware of a node to " + folder, failed);
        }
    }

    private static long number(String quantity) {
        var parsed = KubernetesQuantityParser.units(quantity);
        return parsed.value().orElseThrow(() -> new TestbedException("the size of a node " + parsed.problem()));
    }

    private static long count(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.count();
        }
    }

    /** Creates the disk as a sparse file. */
    private void makeDisk(long storage) throws IOException {
        Path disk = folder.resolve("disk.img");
        if (!Files.exists(disk)) {
            Path next = folder.resolve("disk.new");
            SystemCommandRunner.run("truncate", "--size=" + (long) (storage * DISK_PER_STORAGE), next.toString());
            SystemCommandRunner.run(
                    List.of("mkfs.ext4", "-q", "-m", "0", "-i", "65536", "-O", "^has_journal", next.toString()), "");
            Files.move(next, disk);
        }
    }
}
