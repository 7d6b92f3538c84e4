package io.qonnect.it.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.streams.kafka.StreamsSettings;
import io.qonnect.streams.process.kafka.StreamsProcess;
import io.qonnect.testbed.kafka.StrictTopicPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StrictKafkaIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    @Test
    void runsWithStrictTopicPolicy() throws IOException {
        try (Streams world = new Streams(folder)) {
            Files.writeString(
                    folder.resolve("broker/server.properties"),
                    "create.topic.policy.class.name=" + StrictTopicPolicy.class.getName() + "\n",
                    StandardOpenOption.APPEND);
            world.broker.restart();
            StreamsSettings settings = Objects.requireNonNull(StreamsSettings.of(Map.of(
                            "QONNECT_BOOTSTRAP_SERVERS", world.broker.bootstrapServers(),
                            "QONNECT_PROFILE", "fast",
                            "QONNECT_STATE_DIR", folder.resolve("state").toString()))
                    .settings());
            AtomicBoolean failed = new AtomicBoolean();
            try (StreamsProcess process = StreamsProcess.start(settings, () -> failed.set(true));
                    var admin = world.broker.admin()) {
                await().atMost(PATIENCE).until(() -> process.isReady() || failed.get());
                assertThat(process.isReady()).isTrue();
                assertThat(new TopicAdmin(admin, PATIENCE).configOverrides("qonnect-assess-assess-state-changelog"))
                        .containsEntry("segment.ms", "600000")
                        .containsEntry("message.timestamp.type", "LogAppendTime")
                        .doesNotContainKey("unclean.leader.election.enable");
            }
        }
    }
}
