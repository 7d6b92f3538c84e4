package io.qonnect.connections.etcd;

import io.qonnect.connections.PemLoader;
import io.qonnect.connections.TextFileReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints, trusted certificates and credentials of etcd clients. Files are read again for each connection, so renewed
 * ones need no restart.
 *
 * @param endpoints endpoints such as {@code https://etcd-1.example.org:2379}; either all or none use https
 * @param authorities QONNECT_ETCD_CA: PEM file with the authorities trusted to sign etcd's certificates; null = the
 *     JVM's defaults
 * @param certificate QONNECT_ETCD_CERT: PEM file with the client certificate and its intermediates; null = none
 * @param key QONNECT_ETCD_KEY: its private key in PEM, without a password; null = none
 * @param user QONNECT_ETCD_USER; null = none
 * @param passwordFile QONNECT_ETCD_PASSWORD_FILE: file with the password of that user; null = none
 */
public record EtcdConnectionSettings(
        List<String> endpoints,
        @Nullable Path authorities,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable String user,
        @Nullable Path passwordFile) {
    private static final String CA = "QONNECT_ETCD_CA";
    private static final String CERT = "QONNECT_ETCD_CERT";
    private static final String KEY = "QONNECT_ETCD_KEY";
    private static final String USER = "QONNECT_ETCD_USER";
    private static final String PASSWORD = "QONNECT_ETCD_PASSWORD_FILE";

    public EtcdConnectionSettings {
        endpoints = List.copyOf(endpoints);
    }

    /** Creates connection settings that have no credentials and trust the JVM's default authorities. */
    public static EtcdConnectionSettings open(List<String> endpoints) {
        return new EtcdConnectionSettings(endpoints, null, null, null, null, null);
    }

    /** User name and password. */
    public record Login(String user, String password) {
        /** Omits the password, so that it cannot reach a log. */
        @Override
        public String toString() {
            return user;
        }
    }

    /**
     * Reads the connection settings from environment variables.
     *
     * @param problems receives one sentence per problem; if there are any, the returned value must not be used
     */
    public static EtcdConnectionSettings of(
            Map<String, String> environment, List<String> endpoints, List<String> problems) {
        int before = problems.size();
        EtcdConnectionSettings access = new EtcdConnectionSettings(
                endpoints,
                file(environment, CA, problems),
                file(environment, CERT, problems),
                file(environment, KEY, problems),
                text(environment, USER),
                file(environment, PASSWORD, problems));
        checkBothOrNeither(environment, CERT, KEY, problems);
        checkBothOrNeither(environment, USER, PASSWORD, problems);
        long secured =
                endpoints.stream().filter(EtcdConnectionSettings::isSecured).count();
        if (secured > 0 && secured < endpoints.size()) {
            problems.add("etcd is named by https:// and by http:// (" + String.join(", ", endpoints)
                    + "); all members must be one or the other.");
        }
        if (secured == 0 && !endpoints.isEmpty() && (access.authorities != null || access.certificate != null)) {
            problems.add(CA + ", " + CERT + " and " + KEY + " are for TLS, and etcd is named by http:// ("
                    + String.join(", ", endpoints) + "); write https://, or unset them.");
        }
        if (problems.size() == before) {
            access.checkFiles(problems);
        }
        return access;
    }

    /** Whether connections use TLS. */
    public boolean isSecured() {
        return endpoints.stream().allMatch(EtcdConnectionSettings::isSecured);
    }

    private static boolean isSecured(String endpoint) {
        return endpoint.startsWith("https://");
    }

    private static @Nullable String text(Map<String, String> environment, String name) {
        String text = environment.getOrDefault(name, "").strip();
        return text.isEmpty() ? null : text;
    }

    private static void checkBothOrNeither(
            Map<String, String> environment, String one, String other, List<String> problems) {
        if ((text(environment, one) == null) != (text(environment, other) == null)) {
            problems.add(one + " and " + other + " belong together; set both or none.");
        }
    }

    private static @Nullable Path file(Map<String, String> environment, String name, List<String> problems) {
        String text = text(environment, name);
        if (text == null) {
            return null;
        }
        try {
            Path file = Path.of(text);
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                return file;
            }
        } catch (InvalidPathException noPath) {
            // an invalid path is reported below, in the same way as an unreadable file
        }
        problems.add(name + " is \"" + text + "\"; it must be a file that can be read.");
        return null;
    }

    private void checkFiles(List<String> problems) {
        try {
            trust();
        } catch (IOException | GeneralSecurityException unusable) {
            problems.add(CA + " is \"" + authorities + "\"; it must be certificates in PEM (" + unusable.getMessage()
                    + ").");
        }
        try {
            identity();
        } catch (IOException | GeneralSecurityException unusable) {
            problems.add(CERT + " is \"" + certificate + "\" and " + KEY + " is \"" + key
                    + "\"; they must be a certificate and its key in PEM, without a password ("
                    + unusable.getMessage() + ").");
        }
    }

    /** Returns the trusted authorities; empty = the JVM's defaults. */
    public Optional<TrustManagerFactory> trust() throws IOException, GeneralSecurityException {
        return authorities == null ? Optional.empty() : Optional.of(PemLoader.trust(Files.readAllBytes(authorities)));
    }

    /** Returns the client certificate; empty = none. */
    public Optional<KeyManagerFactory> identity() throws IOException, GeneralSecurityException {
        return certificate == null || key == null
                ? Optional.empty()
                : Optional.of(PemLoader.identity(Files.readAllBytes(certificate), Files.readAllBytes(key)));
    }

    /** Creates a TLS context for Java's own HTTP and socket clients. */
    public SSLContext tls() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                identity().map(KeyManagerFactory::getKeyManagers).orElse(null),
                trust().map(TrustManagerFactory::getTrustManagers).orElse(null),
                null);
        return context;
    }

    /** Returns user and password; empty = no login. */
    public Optional<Login> login() throws IOException {
        return user == null || passwordFile == null
                ? Optional.empty()
                : Optional.of(new Login(
                        user,
                        TextFileReader.read(passwordFile, StandardCharsets.UTF_8)
                                .strip()));
    }
}
