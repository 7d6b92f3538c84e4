package io.qonnect.it.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StreamsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private Streams streams;

    @BeforeEach
    void start() {
        streams = new Streams(folder);
    }

    @AfterEach
    void stop() {
        streams.close();
    }

    @Test
    void scoresSpecOnNineClusters() {
        streams.start("streams-1");
        streams.joinAll();
        long generation = streams.publish("shop", 1);
        try (var sheets = streams.tail(Topics.SCORE_SHEETS)) {
            ScoreSheet sheet = sheets.await(ScoreSheet.class, s -> best(s).equals("fog-energy") && full(s));
            assertThat(sheet.generation()).isEqualTo(generation);
            printLatency(sheets);

            streams.fallSilent("fog-energy");
            ScoreSheet without = sheets.await(ScoreSheet.class, s -> best(s).equals("fog-cost"));
            assertThat(without.components().get(0).rejections().get(0).text())
                    .isEqualTo("fog-energy is not ready: its agent sends no heartbeats.");
        }
    }

    @Test
    void scoresClusterThatJoinsLater() {
        streams.start("streams-1");
        streams.publish("shop", 1);
        try (var sheets = streams.tail(Topics.SCORE_SHEETS)) {
            assertThat(sheets.await(ScoreSheet.class, s -> true)
                            .components()
                            .get(0)
                            .candidates())
                    .isEmpty();
            ClusterProfile profile = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.cost);
            streams.register(ClusterRegistration.open(profile.cluster(), Tier.fog, null, null, Map.of(), Map.of()));
            streams.report(profile);
            sheets.await(ScoreSheet.class, s -> best(s).equals("fog-cost"), Duration.ofSeconds(10));
        }
    }

    @Test
    void survivesGarbage() {
        streams.start("streams-1");
        streams.joinAll();
        byte[] huge = new byte[20 * 1024 * 1024];
        streams.send(Topics.SPECS, "huge", huge);
        streams.send(Topics.SPECS, null, null);
        for (String topic : List.of(
                Topics.SPECS,
                Topics.APPLICATIONS,
                Topics.CLUSTERS,
                Topics.CLUSTER_PROFILES,
                Topics.PLACEMENTS,
                Topics.RESCORE,
                Topics.reports("fog-cost"))) {
            streams.send(topic, "gar/bage", "{\"gar\": [bage".getBytes(UTF_8));
            streams.send(topic, "null", null);
            streams.send(topic, "numbers", "42".getBytes(UTF_8));
        }
        long generation = streams.publish("shop", 1);
        try (var sheets = streams.tail(Topics.SCORE_SHEETS);
                var letters = streams.tail(Topics.deadLetters(Topics.SPECS));
                // dead letters have no fixed order, so a second reader searches from the beginning again
                var lettersAgain = streams.tail(Topics.deadLetters(Topics.SPECS));
                var events = streams.tail(Topics.EVENTS);
                var reports = streams.tail(Topics.deadLetters(Topics.reports("fog-cost")))) {
            sheets.await(
                    ScoreSheet.class, s -> s.generation() == generation && best(s).equals("fog-energy") && full(s));
            DeadLetter letter = letters.await(DeadLetter.class, l -> "huge".equals(l.key()));
            assertThat(letter.length()).isEqualTo(huge.length);
            lettersAgain.await(DeadLetter.class, l -> "gar/bage".equals(l.key()));
            reports.await(DeadLetter.class, l -> "gar/bage".equals(l.key()));
            events.await(Event.class, e -> e.reason().equals("SpecRefused"));
        }
    }

    @Test
    void survivesBacklogThatUnpacksToMoreThanTheHeap() {
        streams.joinAll();
        byte[] huge = new byte[20 * 1024 * 1024];
        int records = 12;
        for (String topic : List.of(Topics.SPECS, Topics.CLUSTERS, Topics.READINGS, Topics.reports("fog-cost"))) {
            for (int i = 0; i < records; i++) {
                streams.send(topic, "huge-" + i, huge);
            }
        }
        long generation = streams.publish("shop", 1);
        ChildProcess process = streams.start("streams-1");
        try (var sheets = streams.tail(Topics.SCORE_SHEETS);
                var letters = streams.tail(Topics.deadLetters(Topics.SPECS))) {
            sheets.await(ScoreSheet.class, s -> s.generation() == generation && full(s));
            Set<Long> refused = new HashSet<>();
            letters.await(DeadLetter.class, letter -> refused.add(letter.offset()) && refused.size() == records);
        }
        assertThat(process.alive()).isTrue();
    }

    @Test
    void otherInstanceTakesOver() {
        ChildProcess one = streams.start("streams-1");
        ChildProcess two = streams.start("streams-2");
        streams.joinAll();
        try (var sheets = streams.tail(Topics.SCORE_SHEETS);
                var profiles = streams.tail(Topics.CLUSTER_PROFILES)) {
            streams.publish("shop", 1);
            sheets.await(ScoreSheet.class, s -> best(s).equals("fog-energy") && full(s));
            one.kill();
            assertNextSheet(sheets, 2);
            assertThat(folder.resolve("streams-1"))
                    .as("nothing is kept on the disk")
                    .doesNotExist();
            streams.start("streams-1");
            two.kill();
            assertNextSheet(sheets, 3);
            // a cluster is also not ready before its first heartbeat, so skip those profiles
            profiles.await(ClusterProfile.class, p -> p.cluster().equals("edge-cost") && p.ready());
            streams.fallSilent("edge-cost");
            profiles.await(ClusterProfile.class, p -> p.cluster().equals("edge-cost") && !p.ready());
        }
    }

    private void assertNextSheet(Streams.Tail sheets, int replicas) {
        long begin = System.nanoTime();
        long generation = streams.publish("shop", replicas);
        sheets.await(ScoreSheet.class, s -> s.generation() == generation);
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        System.out.println("killed instance: next sheet after " + took.toMillis() + " ms");
    }

    private void printLatency(Streams.Tail sheets) {
        List<Long> micros = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            long begin = System.nanoTime();
            long generation = streams.publish("shop", 2 + i % 2);
            sheets.await(ScoreSheet.class, s -> s.generation() == generation);
            micros.add((System.nanoTime() - begin) / 1000);
        }
        System.out.println("first 10 specs to sheets, us: " + micros.subList(0, 10));
        Collections.sort(micros);
        System.out.println("spec to sheet, us: p50=" + micros.get(50) + " p99=" + micros.get(98));
    }

    private static String best(ScoreSheet sheet) {
        return sheet.components().isEmpty()
                        || sheet.components().get(0).candidates().isEmpty()
                ? "none"
                : sheet.components().get(0).candidates().get(0).cluster();
    }

    private static boolean full(ScoreSheet sheet) {
        return sheet.components().get(0).feasible() == 3;
    }
}
