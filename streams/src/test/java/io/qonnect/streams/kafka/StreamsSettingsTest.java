package io.qonnect.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.record.ProductVersion;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.intake.SealingSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class StreamsSettingsTest {
    private static final Duration SHORTEST = Duration.ofMillis(500);

    @Test
    void reportsAllProblemsAtOnce() {
        StreamsSettings.ParseResult read = StreamsSettings.of(
                Map.of("QONNECT_NAME", "a b", "QONNECT_PROFILE", "quick", "QONNECT_STATE_DIR", "\0"));
        assertThat(read.settings()).isNull();
        assertThat(read.problems())
                .containsExactly(
                        "QONNECT_BOOTSTRAP_SERVERS is not set; it must be HOST:PORT of Kafka, several separated by"
                                + " commas.",
                        "QONNECT_NAME is \"a b\"; it must be 1 to 128 letters, digits, dots, underscores and hyphens.",
                        "QONNECT_PROFILE is \"quick\"; it must be default or fast.",
                        "QONNECT_STATE_DIR is \"\\u0000\"; it must be a path.");
    }

    @Test
    void readsTheFastProfile() {
        StreamsSettings settings = settings("fast");
        assertThat(settings.stateDir()).isEqualTo(Path.of("/tmp/state"));
        assertThat(settings.readyFile()).isEqualTo(Path.of("/tmp/ready"));
        assertThat(settings.assess().silentAfter()).isEqualTo(Duration.ofSeconds(5));
        assertThat(settings.assessTick()).isEqualTo(Duration.ofMillis(100));
    }

    @Test
    void isAStaticMemberOfAClassicGroup() {
        Properties fast = StreamsProperties.of(settings("fast"), Topics.ASSESS_GROUP, 3, SHORTEST, true);
        assertThat(fast)
                .containsEntry("application.id", "qonnect-assess")
                .containsEntry("group.protocol", "classic")
                .containsEntry("processing.guarantee", "at_least_once")
                .containsEntry("max.task.idle.ms", -1L)
                .containsEntry("replication.factor", 3)
                .containsEntry("main.consumer.group.instance.id", "streams-7-v" + ProductVersion.CURRENT)
                .containsEntry("main.consumer.session.timeout.ms", 1000)
                .containsEntry("main.consumer.heartbeat.interval.ms", 150)
                .containsEntry("main.consumer.metadata.max.age.ms", 1000L);
        assertThat(StreamsProperties.of(settings("default"), Topics.SCORE_GROUP, 1, SHORTEST, false))
                .containsEntry("main.consumer.session.timeout.ms", 6000)
                .doesNotContainKeys("metadata.max.age.ms", "main.consumer.metadata.max.age.ms");
    }

    /**
     * The session timeout must not be below the brokers' minimum. A broker refuses a shorter timeout, and the
     * application would crash at every start.
     */
    @Test
    void respectsShortestSessionOfBrokers() {
        Duration usual = Duration.ofSeconds(6);
        assertThat(StreamsProperties.of(settings("fast"), Topics.SCORE_GROUP, 1, usual, false))
                .containsEntry("main.consumer.session.timeout.ms", 6000);
        assertThat(StreamsProperties.of(settings("default"), Topics.SCORE_GROUP, 1, usual.multipliedBy(2), false))
                .containsEntry("main.consumer.session.timeout.ms", 12000);
    }

    @Test
    void keepsOneRequestInFlight() {
        assertThat(StreamsProperties.of(settings("default"), Topics.SCORE_GROUP, 1, SHORTEST, false))
                .containsEntry("producer.max.in.flight.requests.per.connection", 1);
    }

    private static StreamsSettings settings(String profile) {
        return Objects.requireNonNull(StreamsSettings.of(Map.of(
                        "QONNECT_BOOTSTRAP_SERVERS", "localhost:9092",
                        "QONNECT_NAME", "streams-7",
                        "QONNECT_PROFILE", profile,
                        "QONNECT_STATE_DIR", "/tmp/state",
                        "QONNECT_READY_FILE", "/tmp/ready"))
                .settings());
    }

    @Test
    void estimatesCloudsOnlyWhenAsked() {
        Function<String, StreamsSettings.ParseResult> with = value ->
                StreamsSettings.of(Map.of("QONNECT_BOOTSTRAP_SERVERS", "kafka:9092", "QONNECT_CLOUD_ESTIMATES", value));

        assertThat(settings("fast").assess().cloudEstimates()).isFalse();
        assertThat(Objects.requireNonNull(with.apply("true").settings())
                        .assess()
                        .cloudEstimates())
                .isTrue();
        assertThat(with.apply("aws").problems())
                .containsExactly("QONNECT_CLOUD_ESTIMATES is \"aws\"; it must be true or false.");
    }

    @Test
    void requiresDeclaredLabelsOnlyWhenAsked() {
        StreamsSettings on = StreamsSettings.of(
                        Map.of("QONNECT_BOOTSTRAP_SERVERS", "kafka:9092", "QONNECT_REQUIRE_DECLARED_LABELS", "true"))
                .settings();

        assertThat(settings("fast").assess().requireDeclaredLabels()).isFalse();
        assertThat(Objects.requireNonNull(on).assess().requireDeclaredLabels()).isTrue();
    }

    @Test
    void readsTheSettingsOfSealing() {
        assertThat(Objects.requireNonNull(sealing("false", "false", "").settings())
                        .sealing())
                .isEqualTo(SealingSettings.OFF);
        assertThat(Objects.requireNonNull(sealing("true", "true", "/keys").settings())
                        .sealing()
                        .refusesClear())
                .isTrue();
        assertThat(Objects.requireNonNull(sealing("undo", "true", "").settings())
                        .sealing()
                        .refusesClear())
                .isFalse();
        assertThat(sealing("yes", "false", "").problems())
                .singleElement()
                .asString()
                .contains("true, false or undo");
        assertThat(sealing("true", "false", "").problems())
                .singleElement()
                .asString()
                .contains("QONNECT_KEYS_FILE must name");
        assertThat(sealing("false", "true", "/keys").problems())
                .singleElement()
                .asString()
                .contains("QONNECT_SEALING must be true");
    }

    private static StreamsSettings.ParseResult sealing(String mode, String refusesClear, String file) {
        return StreamsSettings.of(Map.of(
                "QONNECT_BOOTSTRAP_SERVERS",
                "kafka:9092",
                "QONNECT_SEALING",
                mode,
                "QONNECT_REFUSE_CLEAR_SECRETS",
                refusesClear,
                "QONNECT_KEYS_FILE",
                file));
    }
}
