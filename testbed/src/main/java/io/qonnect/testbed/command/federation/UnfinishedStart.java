package io.qonnect.testbed.command.federation;

import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.RealMemberClusters;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Marks the folder of a federation that has never run, so that the next {@code up} does not build on the data of a
 * start that failed or was killed.
 */
final class UnfinishedStart {
    private static final String MARK = "unfinished";
    private static final Set<String> LOCKS = Set.of("up.lock", FederationProcess.LOCK_FILE);

    private UnfinishedStart() {}

    /**
     * Removes what an unfinished start has left, and marks the folder unless it has the data of a federation that ran.
     */
    static void begin(Path folder, ClusterKind kind) throws IOException {
        Path mark = folder.resolve(MARK);
        if (Files.exists(mark) && !Files.exists(folder.resolve("context.json"))) {
            if (Files.readString(mark).equals(ClusterKind.real.name())) {
                RealMemberClusters.remove(folder);
            }
            // the mark stays, in case this process is killed too
            content(folder).stream().filter(file -> !file.equals(mark)).forEach(Folders::delete);
        } else {
            Files.deleteIfExists(mark);
        }
        if (content(folder).stream().allMatch(mark::equals)) {
            Files.writeString(mark, kind.name());
        }
    }

    /** Whether the folder has no data of a federation that ran. Call this after {@link #begin}. */
    static boolean isMarked(Path folder) {
        return Files.exists(folder.resolve(MARK));
    }

    static void finish(Path folder) {
        Folders.delete(folder.resolve(MARK));
    }

    private static List<Path> content(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !LOCKS.contains(file.getFileName().toString()))
                    .toList();
        }
    }
}
