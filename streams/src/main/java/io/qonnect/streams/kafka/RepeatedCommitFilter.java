package io.qonnect.streams.kafka;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Drops commits that repeat the previous commit. Kafka Streams commits the offsets of every task whose timer has run,
 * so an idle instance would otherwise write all its offsets to the broker every second. Not thread safe.
 */
final class RepeatedCommitFilter {

    /** Time after which the same offsets are committed again, in case a broker has lost them. */
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanos;
    private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
    private int committedGeneration;
    private long committedAt;

    RepeatedCommitFilter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Runs the commit unless the broker has these offsets.
     *
     * @param generation generation of the consumer group. After a rebalance, another instance may have committed
     */
    void commit(Map<TopicPartition, OffsetAndMetadata> offsets, int generation, Runnable commit) {
        if (offsets.equals(committed)
                && generation == committedGeneration
                && nanos.getAsLong() - committedAt < REPEAT_NANOS) {
            return;
        }
        // a failed commit may have reached the broker
        committed = Map.of();
        commit.run();
        committed = Map.copyOf(offsets);
        committedGeneration = generation;
        committedAt = nanos.getAsLong();
    }
}
