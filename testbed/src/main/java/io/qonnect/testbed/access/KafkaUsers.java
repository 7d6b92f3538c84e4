package io.qonnect.testbed.access;

import io.qonnect.connections.kafka.KafkaClientConfigReader;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The users of a broker, who connect over TLS and authenticate with a password. Until ACLs are created, only the
 * administrator has permissions.
 */
public final class KafkaUsers {
    /** The administrator, a super user of the broker. */
    public static final String ADMIN = "admin";

    private final Path folder;
    private final CertificateAuthority authority;
    private final Map<String, String> passwords = new TreeMap<>();

    /**
     * Creates the administrator and further users with random passwords.
     *
     * @param folder folder for the client settings of each user
     */
    public KafkaUsers(Path folder, CertificateAuthority authority, List<String> names) {
        this.folder = folder;
        this.authority = authority;
        passwords.put(ADMIN, password());
        names.forEach(name -> passwords.put(name, password()));
    }

    private static String password() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the server properties that enable these users on the broker's client listener, and SCRAM for users that are created later. */
    public Map<String, String> brokerSettings(String listener, String address) {
        String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        String users = passwords.entrySet().stream()
                .map(user -> " user_" + user.getKey() + "=\"" + user.getValue() + "\"")
                .collect(Collectors.joining());
        Map<String, String> settings = new TreeMap<>();
        settings.put(prefix + "ssl.keystore.type", "PEM");
        settings.put(
                prefix + "ssl.keystore.location",
                authority.identityAt("broker", address).both().toString());
        settings.put(prefix + "ssl.truststore.type", "PEM");
        settings.put(prefix + "ssl.truststore.location", authority.certificate().toString());
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512");
        settings.put(
                prefix + "scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put(
                prefix + "plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + ADMIN
                        + "\" password=\"" + passwords.get(ADMIN) + "\"" + users + ";");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        // ANONYMOUS is a super user, because the broker connects to its controller without authentication
        settings.put("super.users", "User:ANONYMOUS;User:" + ADMIN);
        return settings;
    }

    /** Writes a file of client settings, in the format that {@code QONNECT_KAFKA_CONFIG} expects. */
    public Path clientFile(String user) {
        return clientFile(user, passwords.getOrDefault(user, "no such user"));
    }

    /** Writes client settings with a wrong password. */
    public Path clientFileWithWrongPassword(String user) {
        return clientFile(user, "wrong");
    }

    /** Returns the settings with which a Kafka client connects to the broker as the given user. */
    public KafkaConnectionSettings access(String bootstrapServers, String user) {
        List<String> problems = new ArrayList<>();
        var settings = KafkaClientConfigReader.read("test", clientFile(user).toString(), problems);
        if (!problems.isEmpty()) {
            throw new TestbedException(String.join(" ", problems));
        }
        return new KafkaConnectionSettings(bootstrapServers, settings);
    }

    private Path clientFile(String user, String password) {
        Path file = folder.resolve(user + (password.equals("wrong") ? "-wrong" : "") + ".properties");
        try {
            Files.deleteIfExists(file);
            Files.createFile(file, Credentials.PRIVATE);
            Files.writeString(file, """
                    security.protocol=SASL_SSL
                    ssl.truststore.type=PEM
                    ssl.truststore.location=%s
                    sasl.mechanism=PLAIN
                    sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="%s" password="%s";
                    """.formatted(authority.certificate(), user, password));
            return file;
        } catch (IOException failed) {
            throw new TestbedException("cannot write " + file, failed);
        }
    }
}
