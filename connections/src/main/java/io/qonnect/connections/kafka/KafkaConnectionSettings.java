package io.qonnect.connections.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Bootstrap servers and security settings that all Kafka clients of a process share.
 *
 * @param bootstrapServers {@code host:port}, several separated by commas
 * @param security the settings that {@link KafkaClientConfigReader} has read, which may include passwords; empty =
 *     plain text without credentials
 */
public record KafkaConnectionSettings(String bootstrapServers, Map<String, String> security) {
    /** Environment variable with the bootstrap servers. */
    public static final String SERVERS = "QONNECT_BOOTSTRAP_SERVERS";

    /** Environment variable with the path of a properties file of Kafka client security settings. */
    public static final String FILE = "QONNECT_KAFKA_CONFIG";

    static final Duration NO_TIMEOUT = Duration.ofDays(10_000);

    public KafkaConnectionSettings {
        security = Map.copyOf(security);
    }

    /** Creates connection settings without TLS and without credentials. */
    public static KafkaConnectionSettings open(String bootstrapServers) {
        return new KafkaConnectionSettings(bootstrapServers, Map.of());
    }

    /**
     * Reads the connection settings from environment variables, and waits for an OAuth token server without a limit.
     */
    public static KafkaConnectionSettings of(Map<String, String> environment, List<String> problems) {
        return of(environment, FILE, NO_TIMEOUT, problems);
    }

    /**
     * Reads the connection settings from environment variables. If a server answers, this also checks that the
     * server speaks the protocol that the settings name.
     *
     * @param fileSetting the variable or option with which the user has named the file, for the problems
     * @param timeout how long to wait for a token server that does not answer
     * @param problems receives one sentence per problem; if there are any, the returned value must not be used
     */
    public static KafkaConnectionSettings of(
            Map<String, String> environment, String fileSetting, Duration timeout, List<String> problems) {
        int before = problems.size();
        String servers = environment.getOrDefault(SERVERS, "").strip();
        if (servers.isEmpty()) {
            problems.add(SERVERS + " is not set; it must be HOST:PORT of Kafka, several separated by commas.");
        }
        String file = environment.getOrDefault(FILE, "").strip();
        KafkaConnectionSettings access = file.isEmpty()
                ? open(servers)
                : new KafkaConnectionSettings(
                        servers, KafkaClientConfigReader.read(fileSetting, file, timeout, problems));
        if (problems.size() == before) {
            WrongProtocolDetector.problem(access).ifPresent(problems::add);
        }
        return access;
    }

    /** Returns the settings of one client: the given settings, plus the bootstrap servers and the security settings. */
    public Map<String, Object> client(Map<String, ?> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.putAll(security);
        all.put("bootstrap.servers", bootstrapServers);
        return all;
    }

    /** Omits the values of settings, as they may be passwords. */
    @Override
    public String toString() {
        return security.isEmpty() ? bootstrapServers : bootstrapServers + " with " + new TreeSet<>(security.keySet());
    }
}
