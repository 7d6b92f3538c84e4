package io.qonnect.streams.assess.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.assess.RegisteredClusters;
import io.qonnect.streams.kafka.Driver;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AssessTopologyTest {
    private static final Duration TICK = Duration.ofMillis(100);
    private static final String REPORTS = Topics.reports("fog-1");

    private long nanos;
    private final CompletableFuture<RegisteredClusters> members = new CompletableFuture<>();
    private final Driver driver = new Driver(AssessTopology.of(
            "streams-1", AssessSettings.fast(), TICK, () -> nanos, () -> members, offset -> List::of, Set.of()));

    @AfterEach
    void close() {
        driver.close();
    }

    /**
     * A report topic with several partitions must be ignored, because reading it would stop every instance. A broker
     * may auto-create such a topic for an agent with a misspelt name.
     */
    @Test
    void ignoresReportTopicWithSeveralPartitions() {
        Pattern inputs = AssessTopology.inputs(Set.of(Topics.reports("fog")));
        assertThat(inputs.matcher(Topics.reports("fog")).matches()).isFalse();
        assertThat(inputs.matcher(Topics.reports("fog-1")).matches()).isTrue();
        assertThat(inputs.matcher(Topics.CLUSTERS).matches()).isTrue();
    }

    @Test
    void buildsReadyProfileFromReports() {
        ready();
        ClusterProfile profile = last();
        assertThat(profile.cluster()).isEqualTo("fog-1");
        assertThat(profile.tier()).isEqualTo(Tier.fog);
        assertThat(profile.ready()).isTrue();
        assertThat(profile.capacity().nodes()).isEqualTo(1);
        beat(3);
        assertThat(driver.records(Topics.CLUSTER_PROFILES)).isEmpty();
    }

    @Test
    void publishesSilenceAndReturn() {
        ready();
        assertThat(last().ready()).isTrue();
        pass(Duration.ofMillis(4_900));
        assertThat(driver.records(Topics.CLUSTER_PROFILES)).isEmpty();
        pass(Duration.ofMillis(200));
        assertThat(last().notReadyReason()).isEqualTo("its agent sends no heartbeats.");
        beat(3);
        assertThat(last().ready()).isTrue();
    }

    @Test
    void tombstoneUnregistersCluster() {
        ready();
        driver.pipe(Topics.CLUSTERS, "fog-1", (byte[]) null);
        assertThat(last().registered()).isFalse();
    }

    @Test
    void deletesProfileOfForgottenCluster() {
        ready();
        driver.pipe(Topics.CLUSTERS, "fog-1", (byte[]) null);
        pass(Duration.ofSeconds(6));
        driver.records(Topics.CLUSTER_PROFILES);
        nanos += Duration.ofDays(2).toNanos();
        driver.pass(TICK);
        assertThat(driver.records(Topics.CLUSTER_PROFILES)).singleElement().satisfies(record -> {
            assertThat(record.key()).isEqualTo("fog-1".getBytes(UTF_8));
            assertThat(record.value()).isNull();
        });
    }

    @Test
    void writesUnreadableRecordToDeadLetters() {
        driver.pipe(REPORTS, "heartbeat", "{".getBytes(UTF_8));
        driver.pipe(Topics.CLUSTERS, "fog-1", "{}".getBytes(UTF_8));
        assertThat(driver.values(Topics.deadLetters(REPORTS), DeadLetter.class))
                .extracting(DeadLetter::topic)
                .containsExactly(REPORTS);
        assertThat(driver.values(Topics.deadLetters(Topics.CLUSTERS), DeadLetter.class))
                .extracting(DeadLetter::topic)
                .containsExactly(Topics.CLUSTERS);
        assertThat(driver.values(Topics.EVENTS, Event.class))
                .extracting(Event::reason)
                .containsExactly("ReportRefused", "RegistrationRefused");
        ready();
        assertThat(last().ready()).isTrue();
    }

    @Test
    void writesProfileToEveryPartition() {
        assertThat(new BroadcastPartitioner().partitions(Topics.CLUSTER_PROFILES, new byte[0], new byte[0], 12))
                .hasValueSatisfying(all -> assertThat(all)
                        .containsExactlyInAnyOrderElementsOf(
                                IntStream.range(0, 12).boxed().toList()));
    }

    private void ready() {
        driver.pass(TICK); // let the task write its startup records
        driver.pipe(Topics.CLUSTERS, "fog-1", "{\"name\":\"fog-1\",\"tier\":\"fog\"}".getBytes(UTF_8));
        beat(1);
        NodeReport node = NodeReport.builder("n1")
                .allocatable(new Resources(6000, 8L << 30, 4L << 30, 110))
                .requested(Resources.ZERO)
                .build();
        driver.pipe(REPORTS, "node/n1", Report.of("i", 2, node));
    }

    private void beat(long sequence) {
        driver.pipe(
                REPORTS,
                "heartbeat",
                Report.of("i", sequence, Heartbeat.builder(250).build()));
    }

    private void pass(Duration time) {
        for (long left = time.toNanos(); left > 0; left -= TICK.toNanos()) {
            nanos += TICK.toNanos();
            driver.pass(TICK);
        }
    }

    private ClusterProfile last() {
        List<ClusterProfile> profiles = driver.values(Topics.CLUSTER_PROFILES, ClusterProfile.class);
        assertThat(profiles).isNotEmpty();
        return profiles.getLast();
    }
}
