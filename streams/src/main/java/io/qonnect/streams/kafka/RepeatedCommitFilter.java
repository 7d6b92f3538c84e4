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
     * Runs the commit, unless the same offsets were committed within the last minute and in the same group generation.
     *
     * @param generation generation of the consumer group. After a rebalance the commit always runs, because another
     *     instance may have committed other offsets in between
     */
    void commit(Map<TopicPartition, OffsetAndMetadata> offsets, int generation, Runnable commit) {
        if (offsets.equals(committed)
                && generation == committedGeneration
                && nanos.getAsLong() - committedAt < REPEAT_NANOS) {
            return;
        }
        // Forget the previous offsets first: if this commit throws, it is unknown which offsets the broker has, and the
        // next commit must not be skipped.
        committed = Map.of();
        commit.run();
        committed = Map.copyOf(offsets);
        committedGeneration = generation;
        committedAt = nanos.getAsLong();
    }
}
