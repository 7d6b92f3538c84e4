package io.qonnect.testbed.real;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records in {@code /run/qonnect} which federation uses which address range, as a symbolic link to the federation's
 * folder. The link is created before anything else and deleted last, so that the remains of a killed process can be
 * found and removed.
 */
final class AddressRangeRegistry {
    private static final Path CLAIMS = Path.of("/run/qonnect");

    /**
     * Marker file that exists if {@code ip netns} mounted {@code /run/netns} only for the testbed. In that case the
     * mount is removed when the last address range is released.
     */
    private static final Path MOUNTED = CLAIMS.resolve("netns-mounted");

    private static final Path NAMESPACES = Path.of("/run/netns");

    private AddressRangeRegistry() {}

    /** Claims a range for the federation in the given folder; returns false if another federation has it. */
    static boolean take(AddressPlan plan, Path folder) {
        try {
            Files.createDirectories(CLAIMS);
            Files.createSymbolicLink(link(plan), folder.toAbsolutePath());
            if (!isMounted(NAMESPACES) && !Files.exists(MOUNTED)) {
                Files.createFile(MOUNTED);
            }
            return true;
        } catch (FileAlreadyExistsException taken) {
            return false;
        } catch (IOException failed) {
            throw new TestbedException("cannot note in " + CLAIMS + " which addresses are used", failed);
        }
    }

    /** Returns the ranges of the federation in the given folder. */
    static List<AddressPlan> of(Path folder) {
        return AddressPlan.all().stream()
                .filter(plan -> folder.toAbsolutePath().equals(owner(plan)))
                .toList();
    }

    private static Path owner(AddressPlan plan) {
        try {
            return Files.isSymbolicLink(link(plan)) ? Files.readSymbolicLink(link(plan)) : CLAIMS;
        } catch (IOException gone) {
            return CLAIMS;
        }
    }

    static void release(AddressPlan plan) {
        try {
            Files.deleteIfExists(link(plan));
            if (AddressPlan.all().stream().anyMatch(other -> Files.isSymbolicLink(link(other)))) {
                return;
            }
            if (Files.exists(MOUNTED) && isEmpty(NAMESPACES)) {
                SystemCommandRunner.run("umount", NAMESPACES.toString());
                Files.deleteIfExists(NAMESPACES);
            }
            Files.deleteIfExists(MOUNTED);
            Folders.deleteIfEmpty(CLAIMS); // the folder stays if another federation has just started
        } catch (IOException failed) {
            throw new TestbedException("cannot delete what " + CLAIMS + " notes of " + plan.prefix(), failed);
        }
    }

    private static Path link(AddressPlan plan) {
        return CLAIMS.resolve(plan.prefix());
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private static boolean isMounted(Path folder) throws IOException {
        try (Stream<String> mounts = Files.lines(Path.of("/proc/mounts"))) {
            return mounts.anyMatch(line -> line.split(" ", 3)[1].equals(folder.toString()));
        }
    }
}
