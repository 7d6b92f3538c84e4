package io.qonnect.testbed.example;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects records as Kafka would keep them, in one partition for each topic. */
final class TopicLog {
    private final Map<Object, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Long> lengths = new HashMap<>();

    /** A record whose value is written as JSON only at the end, because most are replaced before. */
    private record Entry(
            String topic, long offset, Instant at, @Nullable String key, Object value) {
        TopicRecord toRecord() {
            return TopicRecord.withoutHeaders(
                    topic, 0, offset, at.toEpochMilli(), key, value instanceof byte[] json ? json : Json.bytes(value));
        }
    }

    /** Adds a record, and returns its offset. */
    long append(String topic, @Nullable String key, Object value, Instant at) {
        Entry entry = next(topic, key, value, at);
        entries.put(List.of(topic, entry.offset()), entry);
        return entry.offset();
    }

    /** Adds a record to a compacted topic, and drops the earlier one with its key. */
    void replace(String topic, String key, Object value, Instant at) {
        entries.remove(List.of(topic, key));
        entries.put(List.of(topic, key), next(topic, key, value, at));
    }

    private Entry next(String topic, @Nullable String key, Object value, Instant at) {
        return new Entry(topic, lengths.merge(topic, 1L, Long::sum) - 1, at, key, value);
    }

    /** Returns the records in the order in which they were written. */
    List<TopicRecord> records() {
        return entries.values().stream().map(Entry::toRecord).toList();
    }
}
