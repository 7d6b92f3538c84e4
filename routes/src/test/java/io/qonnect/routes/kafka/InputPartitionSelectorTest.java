package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.Topics;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class InputPartitionSelectorTest {
    /**
     * A reader must not wait for the end of {@code orders}. That topic is empty one hour after its last record, and the
     * reader would then never learn that it has reached the end.
     */
    @Test
    void doesNotAwaitTopicWithExpiringRecords() {
        TopicPartition clusters = new TopicPartition(Topics.CLUSTERS, 0);
        TopicPartition orders = new TopicPartition(Topics.ORDERS, 0);

        assertThat(InputPartitionSelector.of(Topics.ORDERS, topic -> 1)).containsExactly(orders);
        assertThat(InputPartitionSelector.nonExpiring(Set.of(clusters, orders), "hot"))
                .containsOnlyKeys(clusters);
    }
}
