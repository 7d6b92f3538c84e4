package io.qonnect.connections.kafka.topics;

import java.util.Collection;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Seeks a consumer to the start of partitions. */
public final class PartitionRewinder {
    private PartitionRewinder() {}

    /**
     * Seeks to the start of the given partitions. Does nothing for an empty list, which Kafka's client would take for
     * all assigned partitions.
     */
    public static void seek(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            consumer.seekToBeginning(partitions);
        }
    }
}
