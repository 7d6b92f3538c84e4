package io.qonnect.connections.kafka.topics;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

class TopicAdminTest {
    private static final List<TopicSpec> TOPICS = Topics.ofCluster("edge-7");

    /**
     * Topics must not be created while too few brokers have started, because they would keep too few replicas
     * permanently.
     */
    @Test
    void keepsReplicationWhileBrokersStart() {
        FakeKafka kafka = new FakeKafka(1, Set.of(), Set.of());
        kafka.settings.put("offsets.topic.replication.factor", "3");
        assertThatThrownBy(() -> ensure(kafka))
                .hasMessageContaining("too few brokers yet; start the others")
                .hasMessageContaining("only 1 broker(s) are registered");
        assertThat(kafka.topics).isEmpty();
    }

    @Test
    void warnsOfSingleBroker() {
        FakeKafka kafka = new FakeKafka(1, Set.of(), Set.of());
        kafka.settings.put("offsets.topic.replication.factor", "1");
        ensure(kafka);
        assertThat(kafka.topics.values())
                .hasSize(3)
                .extracting(NewTopic::replicationFactor)
                .containsOnly((short) 1);
    }

    @Test
    void usesNumberOfBrokersWithoutSettings() {
        FakeKafka kafka = new FakeKafka(2, Set.of(), Set.of());
        ensure(kafka);
        assertThat(kafka.topics.values())
                .extracting(NewTopic::replicationFactor)
                .containsOnly((short) 2);
    }

    @Test
    void ignoresExistingTopicWithoutLeader() {
        String reports = Topics.reports("edge-7");
        FakeKafka kafka = new FakeKafka(3, Set.of(), Set.of(reports));
        kafka.topics.put(reports, new NewTopic(reports, 1, (short) 3));
        ensure(kafka);
        assertThat(kafka.topics).hasSize(3);
    }

    @Test
    void aNewTopicIsWaitedFor() {
        FakeKafka kafka = new FakeKafka(3, Set.of(), Set.of(Topics.reports("edge-7")));
        assertThatThrownBy(() -> ensure(kafka)).hasMessageContaining("topics without a leader");
    }

    @Test
    void createsTopicWithoutRefusedSettings() {
        FakeKafka kafka = new FakeKafka(3, Set.of("max.compaction.lag.ms"), Set.of());
        ensure(kafka);
        assertThat(settings(kafka, Topics.commands("edge-7")))
                .containsOnlyKeys(
                        "cleanup.policy",
                        "max.message.bytes",
                        "message.timestamp.type",
                        "min.insync.replicas",
                        "unclean.leader.election.enable");
        assertThat(settings(kafka, Topics.deadLetters(Topics.reports("edge-7"))))
                .containsKey("retention.ms");
    }

    @Test
    void createsTopicWithRequiredSettingsOnly() {
        FakeKafka kafka = new FakeKafka(3, Set.of("segment.ms", "unclean.leader.election.enable"), Set.of());
        ensure(kafka);
        assertThat(settings(kafka, Topics.commands("edge-7")))
                .containsOnlyKeys("cleanup.policy", "max.message.bytes", "message.timestamp.type");
    }

    @Test
    void findsSettingsThatKafkaAccepted() {
        FakeKafka kafka = new FakeKafka(3, Set.of("segment.ms"), Set.of());
        kafka.settings.put("unclean.leader.election.enable", "false");
        ensure(kafka);
        assertThat(new TopicAdmin(kafka.admin(), Duration.ofMillis(200)).configOverrides(Topics.commands("edge-7")))
                .containsEntry("min.insync.replicas", "2")
                .doesNotContainKeys("segment.ms", "unclean.leader.election.enable");
    }

    @Test
    void failsWhenRequiredSettingIsRefused() {
        FakeKafka kafka = new FakeKafka(3, Set.of("cleanup.policy"), Set.of());
        assertThatThrownBy(() -> ensure(kafka))
                .hasMessageContaining("does not create topic")
                .hasMessageContaining("not here");
    }

    private static Map<String, String> settings(FakeKafka kafka, String topic) {
        return requireNonNull(kafka.topics.get(topic)).configs();
    }

    private static void ensure(FakeKafka kafka) {
        new TopicAdmin(kafka.admin(), Duration.ofMillis(200)).ensure(TOPICS);
    }
}
