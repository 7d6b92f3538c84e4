package io.qonnect.testbed.images;

import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Caches image archives as {@code NAME-DIGEST.tar}, keyed by a digest of their sources. A lock lets only one JVM build
 * at a time.
 */
final class ImageCache {
    /**
     * How long an unused archive is kept. An archive that is unused for longer was built from outdated sources and is
     * deleted.
     */
    private static final Duration KEPT = Duration.ofDays(1);

    private static final Object IN_THIS_JVM = new Object();

    private final Path folder;

    ImageCache(Path folder) {
        this.folder = Folders.create(folder);
    }

    Path folder() {
        return folder;
    }

    /** Returns the archive with the given name and digest; builds it if it is missing. */
    Path get(String name, String digest, Consumer<Path> make) {
        Path archive = folder.resolve(name + "-" + digest + ".tar");
        synchronized (IN_THIS_JVM) {
            try (FileChannel channel = FileChannel.open(
                            folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                if (lock.isValid() && !Files.exists(archive)) {
                    make.accept(archive);
                }
                Files.setLastModifiedTime(archive, FileTime.from(Instant.now()));
                deleteUnused(name);
                return archive;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    /** Runs work in an empty folder, which is deleted afterwards. */
    void withTempFolder(String name, Consumer<Path> work) {
        Path root = folder.resolve(name + "-root");
        Folders.delete(root);
        try {
            work.accept(Folders.create(root));
        } finally {
            Folders.delete(root);
        }
    }

    private void deleteUnused(String name) throws IOException {
        Instant oldest = Instant.now().minus(KEPT);
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> archives = files.filter(
                            file -> file.getFileName().toString().matches(name + "-[0-9a-f]+\\.tar"))
                    .toList();
            for (Path archive : archives) {
                if (Files.getLastModifiedTime(archive).toInstant().isBefore(oldest)) {
                    Files.delete(archive);
                }
            }
        }
    }
}
