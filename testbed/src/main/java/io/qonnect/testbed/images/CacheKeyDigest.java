package io.qonnect.testbed.images;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** SHA-256 over texts and files, used as cache key for images built from them. */
final class CacheKeyDigest {
    private static final int BLOCK = 1 << 20;
    private static final int SHORT = 16;

    private final MessageDigest digest;

    CacheKeyDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    CacheKeyDigest add(String text) {
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
        return this;
    }

    /** Adds the names and contents of files and of all files below folders. */
    CacheKeyDigest add(Path base, List<Path> files) {
        for (Path file : files) {
            try (Stream<Path> all = Files.walk(file)) {
                all.filter(Files::isRegularFile)
                        .sorted()
                        .forEach(f -> add(base.relativize(f).toString()).content(f));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return this;
    }

    CacheKeyDigest content(Path file) {
        byte[] block = new byte[BLOCK];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(block); n >= 0; n = in.read(block)) {
                digest.update(block, 0, n);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return this;
    }

    /** Adds the content of a program, and the paths of its libraries. */
    CacheKeyDigest program(Path file) {
        return content(file).add(SharedLibraries.of(file).toString());
    }

    /** Returns the digest as 64 hexadecimal digits. */
    String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns a shortened digest for file names and tags. */
    String name() {
        return hex().substring(0, SHORT);
    }
}
