package io.qonnect.connections.kafka;

import io.qonnect.connections.TextFileReader;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.text.Phrases;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a file of Kafka client settings, as Kafka's own tools take with {@code --command-config}. Only connection and
 * security settings are allowed: QONNECT's correctness depends on its own values for serializers, acknowledgements,
 * groups and timeouts.
 */
public final class KafkaClientConfigReader {
    /**
     * Matches well-formed setting names. Other names are never quoted in messages, because they may be lines of a
     * private key that was pasted into the file without line continuations.
     */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*([._-][a-z0-9]+)*");

    private static final List<String> FAMILIES = List.of("security.", "ssl.", "sasl.");
    private static final Set<String> SINGLE = Set.of("client.dns.lookup", "connections.max.idle.ms");
    /** The settings that files of hosted Kafkas have for other programs. They are skipped, so that such a file works as it was downloaded. */
    private static final Pattern SKIPPED = Pattern.compile(
            "bootstrap\\.servers|acks|(client|group)\\.id|auto\\.offset\\.reset|(session|request|default\\.api)\\.timeout\\.ms|retry\\.backoff\\.ms"
                    + "|(key|value)\\.(de)?serializer|(schema\\.registry|basic\\.auth)\\..+");

    private static final String ALLOWED =
            "security.*, ssl.*, sasl.*, config.providers, client.dns.lookup and connections.max.idle.ms";

    private static final String JARS = " Put the jar that has it into the folder that QONNECT_KAFKA_JARS names.";

    /**
     * The pause between two attempts to reach a token server. Kafka's client has already retried for ten seconds before
     * each pause.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private KafkaClientConfigReader() {}

    /**
     * Reads a file like {@link #read(String, String, Duration, List)}, and waits for an OAuth token server without a
     * limit.
     */
    public static Map<String, String> read(String named, String file, List<String> problems) {
        return read(named, file, KafkaConnectionSettings.NO_TIMEOUT, problems);
    }

    /**
     * Reads and checks the file, including the key stores that it names.
     *
     * @param named environment variable or option that names the file
     * @param timeout how long to wait for a token server that does not answer
     * @param problems receives one sentence per problem, without passwords
     */
    public static Map<String, String> read(String named, String file, Duration timeout, List<String> problems) {
        Properties written = new Properties();
        try {
            // ISO 8859-1 is what Kafka's own tools read
            written.load(new StringReader(TextFileReader.read(Path.of(file), StandardCharsets.ISO_8859_1)));
        } catch (IOException | InvalidPathException unreadable) {
            problems.add(named + " is \"" + file + "\"; it must be a file of Kafka client settings that can be read.");
            return Map.of();
        } catch (IllegalArgumentException malformed) {
            problems.add(file + " is no file of properties: " + malformed.getMessage() + ".");
            return Map.of();
        }
        Map<String, String> settings = new TreeMap<>();
        written.stringPropertyNames()
                .forEach(name -> settings.put(name, written.getProperty(name).strip()));
        settings.keySet().removeIf(SKIPPED.asMatchPredicate());
        List<String> found = new ArrayList<>();
        Map<String, String> resolved = ConfigVariableResolver.resolve(settings, found);
        if (found.isEmpty()) {
            found = problems(resolved);
        }
        if (found.isEmpty()) {
            found = loginProblems(resolved, timeout);
        }
        found.forEach(problem -> problems.add(file + ": " + withRemedy(problem)));
        return resolved;
    }

    /**
     * Checks settings that come from no file, and waits for an OAuth token server without a limit. Returns one sentence per
     * problem, without passwords.
     */
    public static List<String> check(Map<String, String> settings) {
        List<String> found = problems(settings);
        return (found.isEmpty() ? loginProblems(settings, KafkaConnectionSettings.NO_TIMEOUT) : found)
                .stream().map(KafkaClientConfigReader::withRemedy).toList();
    }

    private static List<String> loginProblems(Map<String, String> settings, Duration timeout) {
        OAuthTokenEndpoint.allow(settings);
        return clientProblems(settings, timeout);
    }

    private static String withRemedy(String problem) {
        boolean isMissingJar = problem.contains("No LoginModule found") || problem.contains("could not be found");
        return isMissingJar ? problem + JARS : problem;
    }

    private static List<String> clientProblems(Map<String, String> settings, Duration timeout) {
        long startNanos = System.nanoTime();
        boolean answered = !OAuthTokenEndpoint.isConfigured(settings);
        while (true) {
            List<String> found = clientProblems(settings);
            if (found.isEmpty() || answered) {
                return found;
            }
            Optional<String> silence = OAuthTokenEndpoint.unavailableReason(settings);
            // if the token server answers now, check the client once more, because the server may have been down during
            // the last check
            answered = silence.isEmpty();
            if (!answered) {
                if (System.nanoTime() - startNanos > timeout.toNanos()) {
                    return List.of("no token can be had to log in with: " + silence.get() + ".");
                }
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }

    private static List<String> problems(Map<String, String> settings) {
        List<String> problems = new ArrayList<>();
        Set<String> known = AdminClientConfig.configNames().stream()
                .filter(KafkaClientConfigReader::isAllowed)
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> foreign = new ArrayList<>();
        boolean hasMalformedKey =
                settings.keySet().stream().anyMatch(name -> !NAME.matcher(name).matches());
        if (hasMalformedKey) {
            problems.add(
                    "a line begins with no name of a setting. A value that goes on in the next line, such as a key,"
                            + " needs \\ at the end of each but the last; or name a file that has it.");
        }
        settings.keySet().stream().filter(NAME.asMatchPredicate()).forEach(name -> {
            if (!isAllowed(name)) {
                foreign.add(name);
            } else if (!known.contains(name)) {
                String hint = DidYouMean.hint(name, known);
                problems.add(name + " is no setting of Kafka's clients." + (hint.isEmpty() ? "" : " " + hint + "."));
            }
        });
        if (!foreign.isEmpty()) {
            problems.add(
                    0,
                    DidYouMean.joinWithOr(foreign).replace(" or ", " and ") + " must not be set here. Allowed are "
                            + ALLOWED + "; QONNECT sets the rest, and is told elsewhere where the brokers are.");
        }
        for (ConfigValue value : AdminClientConfig.configDef().validate(settings)) {
            if (settings.containsKey(value.name()) && known.contains(value.name())) {
                value.errorMessages().forEach(message -> problems.add(message + "."));
            }
        }
        for (String store : List.of("ssl.truststore.location", "ssl.keystore.location")) {
            String location = settings.get(store);
            if (location != null && !isReadable(location)) {
                problems.add(store + " is \"" + location + "\"; it must be a file that can be read.");
            }
        }
        if (!settings.containsKey("security.protocol")) {
            problems.add("security.protocol is not set, so that clients would speak in plain text and without"
                    + " credentials. Set it to SSL, SASL_SSL or, on a network that you trust, SASL_PLAINTEXT.");
        }
        return problems;
    }

    private static boolean isReadable(String file) {
        try {
            return Files.isReadable(Path.of(file));
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    private static boolean isAllowed(String name) {
        return SINGLE.contains(name)
                || ConfigVariableResolver.isProviderSetting(name)
                || FAMILIES.stream().anyMatch(name::startsWith);
    }

    /**
     * Checks the settings by creating a Kafka client. Creating the client loads the key stores and the login, but does
     * not connect to a broker.
     */
    private static List<String> clientProblems(Map<String, String> settings) {
        Map<String, Object> client = new KafkaConnectionSettings("127.0.0.1:9", settings)
                .client(Map.of("client.id", "trial", "metric.reporters", "", "enable.metrics.push", "false"));
        try {
            new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer()).close();
            return List.of();
        } catch (KafkaException refused) {
            return List.of("Kafka's clients cannot use it: " + reason(refused) + ".");
        }
    }

    /**
     * Returns the two most relevant messages of a failure, such as the file and what is wrong with it. The outer
     * messages only say that creating the client failed.
     */
    private static String reason(Throwable refused) {
        List<String> reasons = new ArrayList<>();
        for (Throwable t = refused; t != null; t = t.getCause()) {
            String message = String.valueOf(t.getMessage());
            if (!message.startsWith("Failed to c")) {
                reasons.add(Phrases.clause(message.lines().findFirst().orElse(message)));
            }
        }
        return String.join(": ", reasons.subList(0, Math.min(2, reasons.size())));
    }
}
