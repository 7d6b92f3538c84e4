package io.qonnect.it.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.intake.SealingSetup;
import io.qonnect.streams.intake.kafka.KeysTopicReader;
import io.qonnect.streams.kafka.StreamsSettings;
import io.qonnect.streams.process.kafka.StreamsProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Turns sealing on and off again on a real broker, and looks at what compaction would keep of every topic. */
@Tag("slow")
class ResealingIT {
    private static final String PASSWORD = "marked-Passw0rd";

    @TempDir
    Path folder;

    @Test
    void sealsEveryStoredRecordAndUndoesThat()
            throws IOException, ExecutionException, InterruptedException, SealingSetup.Announcements.Unreadable {
        Keyring keys = Keyring.generate();
        try (Streams world = new Streams(folder);
                var events = world.tail(Topics.EVENTS);
                var wishes = world.tail(Topics.APPLICATIONS);
                var announcements = world.tail(Topics.KEYS);
                var sheets = world.tail(Topics.SCORE_SHEETS)) {
            String clearHash;
            try (StreamsProcess plain = start(world, "false")) {
                await().atMost(Duration.ofSeconds(60)).until(plain::isReady);
                for (int i = 0; i < 3; i++) {
                    world.send(Topics.SPECS, null, spec(i));
                }
                clearHash =
                        wishes.await(Wish.class, wish -> wish.generation() == 2).hash();
                sheets.await(ScoreSheet.class, sheet -> sheet.generation() == 2);
            }
            assertThat(topicsWith(world, clearHash)).hasSize(4);

            try (StreamsProcess sealing = start(world, "true")) {
                await().atMost(Duration.ofSeconds(60)).until(sealing::isReady);
                events.await(Event.class, event -> event.reason().equals(EventReasons.SEALING_TROUBLE));
                Files.writeString(folder.resolve("keys.json"), keys.toJson());
                announcements.await(
                        SealingStatus.class, status -> status.publicKey().equals(keys.newest()));
                events.await(Event.class, event -> event.reason().equals(EventReasons.RESEALING_COMPLETED));
                world.send(Topics.SPECS, null, spec(2));
                assertThat(events.await(Event.class, event -> event.unchanged() != null)
                                .unchanged())
                        .isEqualTo(new Event.Unchanged(3, 2));
            }
            assertThat(topicsWith(world, PASSWORD)).containsExactly(Topics.SPECS);
            assertThat(topicsWith(world, clearHash)).isEmpty();
            assertThat(new KeysTopicReader(settings(world, "true").kafka(), "test")
                            .newest()
                            .map(SealingStatus::keyIds))
                    .contains(keys.keyIds());

            try (StreamsProcess undoing = start(world, "undo")) {
                await().atMost(Duration.ofSeconds(60)).until(undoing::isReady);
                announcements.await(SealingStatus.class, SealingStatus::undone);
                events.await(Event.class, event -> event.reason().equals(EventReasons.RESEALING_COMPLETED));
            }
            assertThat(topicsWith(world, SealedValue.PREFIX)).isEmpty();
            assertThat(topicsWith(world, clearHash)).hasSize(4);
        }
    }

    private static byte[] spec(int version) {
        return ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [{name: web, manifests: [{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {a: "
                        + PASSWORD + version + "}}]}]}}")
                .getBytes(UTF_8);
    }

    /** Returns the topics, also those of state stores, in which the newest record of some key has a text. */
    private static Set<String> topicsWith(Streams world, String text) throws ExecutionException, InterruptedException {
        Map<List<String>, String> newest = new HashMap<>();
        try (var admin = world.broker.admin();
                var consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", world.broker.bootstrapServers(), "auto.offset.reset", "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            List<TopicPartition> partitions = admin.listTopics().names().get().stream()
                    .flatMap(topic -> consumer.partitionsFor(topic).stream())
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> newest.put(
                                List.of(record.topic(), String.valueOf(record.key())), String.valueOf(record.value())));
            }
        }
        return newest.entrySet().stream()
                .filter(entry -> entry.getValue().contains(text))
                .map(entry -> entry.getKey().get(0))
                .collect(Collectors.toSet());
    }

    private StreamsProcess start(Streams world, String sealing) {
        return StreamsProcess.start(settings(world, sealing), () -> {});
    }

    private StreamsSettings settings(Streams world, String sealing) {
        return Objects.requireNonNull(StreamsSettings.of(Map.of(
                        "QONNECT_BOOTSTRAP_SERVERS",
                        world.broker.bootstrapServers(),
                        "QONNECT_PROFILE",
                        "fast",
                        "QONNECT_STATE_DIR",
                        folder.resolve("state").toString(),
                        "QONNECT_SEALING",
                        sealing,
                        "QONNECT_KEYS_FILE",
                        folder.resolve("keys.json").toString()))
                .settings());
    }
}
