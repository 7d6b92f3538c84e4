package io.qonnect.it.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.kafka.StreamsSettings;
import io.qonnect.streams.process.kafka.StreamsProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MissingTopicIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void survivesMissingDeadLetterTopic() throws ExecutionException, InterruptedException {
        String letters = Topics.deadLetters(Topics.reports("fog-1"));
        try (Streams world = new Streams(folder)) {
            world.register(ClusterRegistration.open("fog-1", Tier.fog, null, null, Map.of(), Map.of()));
            try (var admin = world.broker.admin()) {
                admin.deleteTopics(List.of(letters)).all().get();
            }
            try (StreamsProcess process = start(world);
                    var profiles = world.tail(Topics.CLUSTER_PROFILES)) {
                await().atMost(PATIENCE).until(process::isReady);
                for (int i = 0; i < 20; i++) {
                    world.send(Topics.reports("fog-1"), "heartbeat", "{".getBytes(UTF_8));
                }
                world.register(ClusterRegistration.open("fog-2", Tier.fog, null, null, Map.of(), Map.of()));
                profiles.await(ClusterProfile.class, p -> p.cluster().equals("fog-2"));
                try (var admin = world.broker.admin()) {
                    await().atMost(PATIENCE)
                            .until(() -> admin.listTopics().names().get().contains(letters));
                }
                try (var written = world.tail(letters)) {
                    written.await(DeadLetter.class, l -> l.topic().equals(Topics.reports("fog-1")));
                }
            }
        }
    }

    /**
     * Streams must recreate a cluster's deleted topics when it starts, because {@code doctor} recommends a restart for
     * this problem.
     */
    @Test
    void recreatesDeletedClusterTopicsAtStart() throws ExecutionException, InterruptedException {
        try (Streams world = new Streams(folder);
                var admin = world.broker.admin()) {
            world.register(ClusterRegistration.open("fog-1", Tier.fog, null, null, Map.of(), Map.of()));
            List<String> topics =
                    Topics.ofCluster("fog-1").stream().map(TopicSpec::name).toList();
            admin.deleteTopics(topics).all().get();
            world.producer.flush();
            try (StreamsProcess process = start(world)) {
                await().atMost(PATIENCE).until(process::isReady);
                assertThat(admin.listTopics().names().get()).containsAll(topics);
            }
        }
    }

    private StreamsProcess start(Streams world) {
        StreamsSettings settings = Objects.requireNonNull(StreamsSettings.of(Map.of(
                        "QONNECT_BOOTSTRAP_SERVERS", world.broker.bootstrapServers(),
                        "QONNECT_PROFILE", "fast",
                        "QONNECT_STATE_DIR", folder.resolve("state").toString()))
                .settings());
        return StreamsProcess.start(settings, () -> {});
    }
}
