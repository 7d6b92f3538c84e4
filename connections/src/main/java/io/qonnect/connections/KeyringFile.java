package io.qonnect.connections;

import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file with the private keys of a federation. The kubelet adds and replaces a mounted file while a process runs, so
 * leads and Streams read it again and again. A file that has become unusable does not take away the keys that were read.
 */
public final class KeyringFile {
    public static final String VARIABLE = "QONNECT_KEYS_FILE";

    private final Path file;
    private String text = "";
    private @Nullable Keyring keys;

    public KeyringFile(Path file) {
        this.file = file;
    }

    /**
     * The result of a reading.
     *
     * @param keys the keys that were read last; the same object for as long as the file has not changed
     * @param problem why the file is unusable now, as a sentence; empty = it is usable
     */
    public record Content(Optional<Keyring> keys, Optional<String> problem) {}

    /** Returns the file that {@value #VARIABLE} names, which need not exist yet. */
    public static Optional<KeyringFile> of(EnvironmentReader environment) {
        return environment.path(VARIABLE).map(KeyringFile::new);
    }

    public synchronized Content read() {
        Optional<String> problem = reload().map(found -> "The key file " + file + " " + found + ".");
        return new Content(Optional.ofNullable(keys), problem);
    }

    private Optional<String> reload() {
        try {
            if (Files.size(file) > Keyring.MAX_LENGTH || !Files.isRegularFile(file)) {
                return Optional.of("is not a file of at most 256 KiB");
            }
            String now = TextFileReader.read(file, StandardCharsets.UTF_8);
            if (keys == null || !now.equals(text)) {
                keys = Keyring.parse(now);
                text = now;
            }
            return Optional.empty();
        } catch (NoSuchFileException missing) {
            return Optional.of("does not exist");
        } catch (IOException unreadable) {
            return Optional.of("cannot be read: " + unreadable.getClass().getSimpleName());
        } catch (SealException malformed) {
            return Optional.of(String.valueOf(malformed.getMessage()));
        }
    }

    /** Reads the file, and returns the number of keys that the process has. */
    public int keyCount() {
        return read().keys().map(held -> held.keyIds().size()).orElse(0);
    }

    /** Reads the file, and returns whether a process that started now would find keys in it. */
    public boolean isUsable() {
        return read().problem().isEmpty();
    }
}
