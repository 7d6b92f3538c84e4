package io.qonnect.client.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CompactingRecordSinkTest {
    private final List<Long> passed = new ArrayList<>();
    private final CompactingRecordSink compaction = new CompactingRecordSink(record -> passed.add(record.offset()));

    private void read(String topic, int partition, long offset, @Nullable String key) {
        compaction.accept(new TopicRecord(topic, partition, offset, 0, key, null, null, false));
    }

    @Test
    void passesOnTheLastRecordOfEachKeyInTheOrderOfThePartition() {
        read(Topics.reports("a"), 0, 1, "heartbeat");
        read(Topics.reports("a"), 0, 2, "node/n");
        read(Topics.reports("a"), 0, 3, "heartbeat");

        compaction.finish();

        assertThat(passed).containsExactly(2L, 3L);
    }

    @Test
    void keepsTheKeysOfTopicsAndPartitionsApart() {
        read(Topics.CLUSTER_PROFILES, 0, 1, "a");
        read(Topics.CLUSTER_PROFILES, 1, 2, "a");
        read(Topics.CLUSTERS, 0, 3, "a");

        compaction.finish();

        assertThat(passed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void passesOnEveryRecordOfALog() {
        read(Topics.DECISIONS, 0, 1, "shop/shop");
        read(Topics.DECISIONS, 0, 2, "shop/shop");

        assertThat(passed).containsExactly(1L, 2L);
    }
}
