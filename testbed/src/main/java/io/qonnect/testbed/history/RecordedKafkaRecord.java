package io.qonnect.testbed.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka record as a plain consumer reads it.
 *
 * @param topic topic
 * @param partition partition
 * @param offset offset
 * @param at broker timestamp, ms since 1970
 * @param id {@code ce_id} header; null = none
 * @param key key as text; null = none
 * @param value value as text; null = tombstone
 * @param hash SHA-256 of the value in hex; empty without a value
 */
public record RecordedKafkaRecord(
        String topic,
        int partition,
        long offset,
        long at,
        @Nullable String id,
        @Nullable String key,
        @Nullable String value,
        String hash) {
    /** Returns the broker timestamp. */
    public Instant time() {
        return Instant.ofEpochMilli(at);
    }

    /** Returns topic, partition and offset as {@code topic-partition@offset}. */
    public String place() {
        return topic + "-" + partition + "@" + offset;
    }
}
