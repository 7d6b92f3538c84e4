package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.install.Installation;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The contexts that {@code login} and {@code install} made, and which context is the current one. Only the user can read the files. */
public final class LoginStore {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,199}");
    private static final String SUFFIX = ".json";
    private static final String INSTALLED = ".installation";
    private static final String CURRENT = "current";
    private static final int MAX_FILE_BYTES = 2 * 1024 * 1024;

    private final Map<String, String> environment;
    private final Path folder;

    public LoginStore(Map<String, String> environment) {
        this.environment = environment;
        // the contexts of `up` are folders beside this one, and their names have no dot
        folder = FederationContext.stateDirectory(environment).resolve(".logins");
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns the name of the selected context: the one given, else {@code $QONNECT_CONTEXT}, else the current one, else {@code default}. */
    public String selected(@Nullable String requested) {
        boolean isNamed = requested != null
                || !environment.getOrDefault("QONNECT_CONTEXT", "").isBlank();
        return FederationContext.name(isNamed ? requested : current().orElse(null), environment);
    }

    /** Returns the context of the last login or {@code context --use}; empty = {@code default}. */
    public Optional<String> current() {
        return bytes(folder.resolve(CURRENT)).map(name -> new String(name, StandardCharsets.UTF_8).strip());
    }

    public void use(String name) {
        if (name.equals(FederationContext.DEFAULT_NAME)) {
            remove(folder.resolve(CURRENT));
        } else {
            replace(folder.resolve(CURRENT), name.getBytes(StandardCharsets.UTF_8));
        }
    }

    public boolean has(String name) {
        return isName(name) && Files.exists(file(name));
    }

    public Optional<SavedLogin> read(String name) {
        if (!has(name)) {
            return Optional.empty();
        }
        Path file = file(name);
        requirePrivate(file);
        return bytes(file)
                .map(json -> SavedLogin.fromJson(json, "The context " + file)
                        .orElseThrow(
                                () -> RequestFailed.notAccepted("The context " + file + " is damaged. Log in again.")));
    }

    public void write(String name, SavedLogin login) {
        replace(file(name), login.toJson());
    }

    /** Deletes a login. Its context stays the current one, so that the next command does not reach another federation unasked. */
    public void delete(String name) {
        // the lock keeps a renewal that is under way from saving the login again
        var _ = locked(() -> {
            remove(file(name));
            return name;
        });
    }

    public boolean hasInstallation(String name) {
        return isName(name) && Files.exists(folder.resolve(name + INSTALLED));
    }

    public Optional<Installation> installation(String name) {
        if (!hasInstallation(name)) {
            return Optional.empty();
        }
        Path file = folder.resolve(name + INSTALLED);
        requirePrivate(file);
        return bytes(file)
                .map(json -> Json.tryRead(json, Installation.class)
                        .orElseThrow(() -> RequestFailed.notAccepted(
                                "The context " + file + " is damaged. Run `install` again.")));
    }

    public void writeInstallation(String name, Installation installation) {
        replace(folder.resolve(name + INSTALLED), Json.bytes(installation));
    }

    public List<String> installations() {
        return names(INSTALLED);
    }

    public List<String> names() {
        return names(SUFFIX);
    }

    private List<String> names(String suffix) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix))
                    .map(name -> name.substring(0, name.length() - suffix.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw failed(folder, "read", e);
        }
    }

    /** Runs an action while no other command renews a login. A provider may accept each refresh token only once. */
    <T> T locked(Supplier<T> action) {
        Path lock = folder.resolve("lock");
        // a process can hold the lock of a file only once
        synchronized (LoginStore.class) {
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock(); // until the channel is closed

                return action.get();
            } catch (IOException e) {
                throw failed(lock, "written", e);
            }
        }
    }

    private Path file(String name) {
        return folder.resolve(name + SUFFIX);
    }

    private static void requirePrivate(Path file) {
        try {
            if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                    .endsWith("------")) {
                throw RequestFailed.notAccepted("Other users have access to " + file
                        + ", which holds your credentials. Run `chmod 600` on it, or log in again.");
            }
        } catch (IOException e) {
            throw failed(file, "read", e);
        }
    }

    private static Optional<byte[]> bytes(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(in.readNBytes(MAX_FILE_BYTES));
        } catch (IOException e) {
            throw failed(file, "read", e);
        }
    }

    /** Replaces a file at once, so that a command that runs meanwhile reads the old or the new one. */
    private void replace(Path file, byte[] content) {
        try {
            Files.createDirectories(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            Path draft = Files.createTempFile(
                    folder,
                    "draft",
                    null,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try {
                Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw failed(file, "written", e);
        }
    }

    private static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failed(file, "deleted", e);
        }
    }

    private static RequestFailed failed(Path file, String action, IOException cause) {
        return RequestFailed.notAccepted(file + " cannot be " + action + " ("
                + cause.getClass().getSimpleName() + "). Check its rights, or name another folder in $XDG_STATE_HOME.");
    }
}
