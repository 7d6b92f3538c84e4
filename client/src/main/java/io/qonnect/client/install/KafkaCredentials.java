package io.qonnect.client.install;

import io.qonnect.client.kafka.KafkaUserCreator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The Kafka client settings of each role, in the Secrets {@code qonnect-kafka-ROLE} of a cluster. */
record KafkaCredentials(ClusterSecrets secrets) {
    static final String ADMIN = "admin";
    private static final String SETTINGS = "client.properties";
    private static final String PASSWORD = "password";

    static String secretOf(Object role) {
        return "qonnect-kafka-" + role;
    }

    /** Returns the name of a role's user. No cluster, and so no agent's user, has a name with a dot. */
    static String userOf(Object role) {
        return "qonnect." + role;
    }

    /** Returns the settings of a role; empty = it has none. */
    Map<String, String> settings(String role) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(secrets.read(secretOf(role)).getOrDefault(SETTINGS, "")));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }

    /** Stores the settings of a user that somebody else has made. */
    void store(String role, Map<String, String> settings) {
        secrets.update(secretOf(role), stored -> Map.of(SETTINGS, text(settings)));
    }

    /** Stores the settings for a role's password, and returns that password. A stored password stays unless it is to be renewed. */
    String ensurePassword(String role, boolean renew, Function<String, Map<String, String>> settings) {
        return Objects.requireNonNull(secrets.update(secretOf(role), stored -> {
                    String fresh = KafkaUserCreator.newPassword();
                    String password = renew ? fresh : stored.getOrDefault(PASSWORD, fresh);
                    return Map.of(PASSWORD, password, SETTINGS, text(settings.apply(password)));
                })
                .get(PASSWORD));
    }

    /** Returns a file of properties that is the same for the same settings. */
    private static String text(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try {
            properties.store(file, null);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return file.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
