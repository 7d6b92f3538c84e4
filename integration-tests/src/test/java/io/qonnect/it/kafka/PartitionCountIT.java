package io.qonnect.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.topic.ApplicationTopicPartitionCount;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kafka.Broker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a federation whose topics have another number of partitions than the setting of its processes. */
@Tag("slow")
class PartitionCountIT {
    private static final int PARTITIONS = 5;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void followsTheTopicsThatExist() throws Exception {
        try (Broker broker = Broker.start("broker", folder.resolve("broker"), false);
                Admin admin = broker.admin()) {
            TopicAdmin topics = new TopicAdmin(admin, Duration.ofMinutes(1));
            topics.ensure(Topics.shared(PARTITIONS).stream()
                    .filter(topic -> !topic.name().equals(Topics.RESCORE))
                    .toList());

            FirstApplication.runsWith(Map.of(KafkaConnectionSettings.SERVERS, broker.bootstrapServers()), folder);

            assertThat(topics.partitions(ApplicationTopicPartitionCount.TOPICS).values())
                    .hasSameSizeAs(ApplicationTopicPartitionCount.TOPICS)
                    .containsOnly(PARTITIONS);
            assertThat(topics.check(Topics.shared()))
                    .noneMatch(finding -> finding.severity() == TopicFinding.Severity.Problem);
        }
    }
}
