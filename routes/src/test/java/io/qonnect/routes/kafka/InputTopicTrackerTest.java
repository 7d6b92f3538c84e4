package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.Topics;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class InputTopicTrackerTest {
    private static final String COMMANDS = Topics.commands("edge-a");
    private static final Uuid FIRST = new Uuid(1, 1);
    private static final Uuid SECOND = new Uuid(2, 2);

    private final InputTopicTracker topics = new InputTopicTracker(id -> id.equals(FIRST) ? 12 : 3);

    @Test
    void readsTopicFromStartOnce() {
        assertThat(topics.update(Map.of(COMMANDS, FIRST))).containsExactly(new TopicPartition(COMMANDS, 0));
        assertThat(topics.clustersWithNewCommandTopic()).containsExactly("edge-a");
        assertThat(topics.recreated()).isEmpty();

        assertThat(topics.update(Map.of(COMMANDS, FIRST))).isEmpty();
        assertThat(topics.changed()).isFalse();
        assertThat(topics.clustersWithNewCommandTopic()).isEmpty();
    }

    @Test
    void treatsTopicWithOtherIdAsNew() {
        topics.update(Map.of(COMMANDS, FIRST));

        assertThat(topics.update(Map.of(COMMANDS, SECOND))).containsExactly(new TopicPartition(COMMANDS, 0));
        assertThat(topics.recreated()).containsExactly(COMMANDS);
        assertThat(topics.clustersWithNewCommandTopic()).containsExactly("edge-a");
    }

    @Test
    void keepsTopicThatWasMissingBriefly() {
        topics.update(Map.of(COMMANDS, FIRST));
        topics.update(Map.of());
        topics.update(Map.of());

        assertThat(topics.update(Map.of(COMMANDS, FIRST))).isEmpty();
        assertThat(topics.partitions()).isNotEmpty();
    }

    @Test
    void dropsTopicThatWasMissingThreeTimes() {
        topics.update(Map.of(COMMANDS, FIRST));
        topics.update(Map.of());
        topics.update(Map.of());
        topics.update(Map.of());
        assertThat(topics.partitions()).isEmpty();
        assertThat(topics.clustersWithCommandTopic()).isEmpty();

        assertThat(topics.update(Map.of(COMMANDS, FIRST))).isNotEmpty();
        assertThat(topics.clustersWithNewCommandTopic()).containsExactly("edge-a");
    }

    @Test
    void followsTheNumberOfPartitionsOfATopicThatWasCreatedAgain() {
        assertThat(topics.update(Map.of(Topics.APPLICATIONS, FIRST))).hasSize(12);

        topics.update(Map.of(Topics.APPLICATIONS, SECOND));

        assertThat(topics.partitions()).extracting(TopicPartition::partition).containsExactlyInAnyOrder(0, 1, 2);
    }
}
