package io.qonnect.streams.kafka;

import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.KeyringFile;
import io.qonnect.connections.PartitionCountSetting;
import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.topic.ApplicationTopicPartitionCount;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.intake.SealingSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the Streams process, read from environment variables.
 *
 * @param kafka QONNECT_BOOTSTRAP_SERVERS, required, and QONNECT_KAFKA_CONFIG
 * @param name QONNECT_NAME, unique among the instances; default {@code streams-1}
 * @param profile QONNECT_PROFILE
 * @param partitions partition count for the topics of a new installation; see {@link ApplicationTopicPartitionCount}
 * @param stateDir QONNECT_STATE_DIR, a directory that no other instance uses
 * @param readyFile QONNECT_READY_FILE, a file that exists while both applications run; null = no file
 * @param cloudEstimates QONNECT_CLOUD_ESTIMATES; default false
 * @param requireDeclaredLabels QONNECT_REQUIRE_DECLARED_LABELS; default false
 * @param sealing QONNECT_SEALING and QONNECT_REFUSE_CLEAR_SECRETS; both false by default
 * @param keysFile QONNECT_KEYS_FILE; null = no file
 */
public record StreamsSettings(
        KafkaConnectionSettings kafka,
        String name,
        TimeoutProfile profile,
        int partitions,
        Path stateDir,
        @Nullable Path readyFile,
        boolean cloudEstimates,
        boolean requireDeclaredLabels,
        SealingSettings sealing,
        @Nullable KeyringFile keysFile) {
    /**
     * The pattern of a valid instance name. The name is restricted because it becomes part of the group instance id and
     * of client ids, which Kafka limits, and Kafka Streams appends its own suffixes.
     */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,128}");

    /** The result of reading the environment: either valid settings, or a list of all problems. */
    public record ParseResult(@Nullable StreamsSettings settings, List<String> problems) {
        public ParseResult {
            problems = List.copyOf(problems);
        }
    }

    /** Reads the environment; each problem is one sentence that names the variable. */
    public static ParseResult of(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        KafkaConnectionSettings kafka = KafkaConnectionSettings.of(environment, problems);
        EnvironmentReader reader = new EnvironmentReader(environment, problems);
        String name = reader.parse(
                        "QONNECT_NAME",
                        "1 to 128 letters, digits, dots, underscores and hyphens",
                        text -> Optional.of(text).filter(NAME.asMatchPredicate()))
                .orElse("streams-1");
        TimeoutProfile profile = TimeoutProfile.of(environment, problems);
        int partitions = PartitionCountSetting.read(reader);
        Path state = reader.path("QONNECT_STATE_DIR").orElse(Path.of("target", "qonnect-" + name));
        Path ready = reader.readyFile();
        boolean estimates = isOn(reader, "QONNECT_CLOUD_ESTIMATES");
        boolean declaredLabels = isOn(reader, "QONNECT_REQUIRE_DECLARED_LABELS");
        KeyringFile keysFile = KeyringFile.of(reader).orElse(null);
        SealingSettings sealing = sealing(reader, keysFile != null, problems);
        if (!problems.isEmpty()) {
            return new ParseResult(null, problems);
        }
        return new ParseResult(
                new StreamsSettings(
                        kafka, name, profile, partitions, state, ready, estimates, declaredLabels, sealing, keysFile),
                problems);
    }

    private static SealingSettings sealing(EnvironmentReader reader, boolean hasKeysFile, List<String> problems) {
        Map<String, SealingSettings.Mode> modes = Map.of(
                "false", SealingSettings.Mode.Off, "true", SealingSettings.Mode.On, "undo", SealingSettings.Mode.Undo);
        SealingSettings.Mode mode = reader.parse(
                        "QONNECT_SEALING", "true, false or undo", text -> Optional.ofNullable(modes.get(text)))
                .orElse(SealingSettings.Mode.Off);
        boolean refusesClear = isOn(reader, "QONNECT_REFUSE_CLEAR_SECRETS");
        if (mode == SealingSettings.Mode.On && !hasKeysFile) {
            problems.add("QONNECT_SEALING is true, so " + KeyringFile.VARIABLE
                    + " must name the file that `qonnect keys create` writes.");
        }
        if (mode == SealingSettings.Mode.Off && refusesClear) {
            problems.add("QONNECT_REFUSE_CLEAR_SECRETS is true, so QONNECT_SEALING must be true as well.");
        }
        return new SealingSettings(mode, refusesClear);
    }

    /** Reads the key file, if there is one. */
    public KeyringFile.Content readKeys() {
        return keysFile == null ? new KeyringFile.Content(Optional.empty(), Optional.empty()) : keysFile.read();
    }

    private static boolean isOn(EnvironmentReader reader, String variable) {
        return reader.parse(
                        variable,
                        "true or false",
                        text -> Optional.of(text)
                                .filter(Set.of("true", "false")::contains)
                                .map(Boolean::valueOf))
                .orElse(false);
    }

    public AssessSettings assess() {
        return profile.choose(AssessSettings.defaults(), AssessSettings.fast())
                .withCloudEstimates(cloudEstimates)
                .withRequireDeclaredLabels(requireDeclaredLabels);
    }

    /**
     * Session timeout, after which another instance takes over the tasks of a dead one.
     *
     * @param shortest shortest timeout that the brokers allow; 6 s unless they are configured otherwise
     */
    Duration sessionTimeout(Duration shortest) {
        Duration wanted = profile.choose(Duration.ofSeconds(6), Duration.ofSeconds(1));
        return wanted.compareTo(shortest) < 0 ? shortest : wanted;
    }

    /** Interval of consumer group heartbeats, through which an instance also learns of a rebalance. */
    Duration heartbeat() {
        return profile.choose(Duration.ofSeconds(2), Duration.ofMillis(150));
    }

    /** Pause before the consumer repeats a request. Kafka's heartbeat thread also wakes up at this interval. */
    Duration retryBackoff() {
        return profile.choose(Duration.ofMillis(400), Duration.ofMillis(100));
    }

    /** Metadata refresh interval, within which the topics of a new cluster are found. */
    Duration metadataAge() {
        return profile.choose(Duration.ofSeconds(5), Duration.ofSeconds(1));
    }

    /** Returns the interval of the punctuation that detects missing cluster heartbeats and expired metric values. */
    public Duration assessTick() {
        return profile.choose(Duration.ofSeconds(1), Duration.ofMillis(100));
    }

    /**
     * Returns the {@code fetch.max.wait.ms} of the consumer that reads the agents' reports. The wait lets the broker
     * batch them; most are heartbeats, which are not urgent.
     */
    Duration reportBatchTime() {
        return profile.choose(Duration.ofSeconds(1), Duration.ofMillis(100));
    }

    /**
     * Returns the interval of offset commits. After a crash, the records since the last commit are processed again.
     *
     * @param followsReports true for the Kafka Streams application that reads the agents' report topics
     */
    Duration commitInterval(boolean followsReports) {
        return followsReports ? profile.choose(Duration.ofSeconds(5), Duration.ofSeconds(1)) : Duration.ofSeconds(1);
    }

    /** Returns the interval of the punctuations that rescore and republish queued applications. */
    public Duration scoreTick() {
        return Duration.ofMillis(100);
    }
}
