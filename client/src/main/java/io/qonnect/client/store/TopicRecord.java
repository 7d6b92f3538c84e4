package io.qonnect.client.store;

import org.jspecify.annotations.Nullable;

/**
 * A Kafka record.
 *
 * @param timestamp time at which the broker appended it, in ms since 1970
 * @param key key as text; null = none
 * @param value null = a tombstone
 * @param ofEarlierRelease whether a decision was written by a release before 0.1.0, all of which state the same version
 */
@SuppressWarnings("ArrayRecordComponent") // the array holds the bytes as Kafka returns them, and is never compared
public record TopicRecord(
        String topic,
        int partition,
        long offset,
        long timestamp,
        @Nullable String key,
        byte @Nullable [] value,
        @Nullable String version,
        boolean ofEarlierRelease) {

    /** Creates a record that does not name the QONNECT version of the process that wrote it. */
    public static TopicRecord withoutHeaders(
            String topic, int partition, long offset, long timestamp, @Nullable String key, byte @Nullable [] value) {
        return new TopicRecord(topic, partition, offset, timestamp, key, value, null, false);
    }
}
