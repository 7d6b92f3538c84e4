package io.qonnect.client.kafka;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.topic.Topics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Buffers the records of compacted topics, and passes on only the last record of each key. This saves parsing thousands
 * of superseded records that the broker has not compacted yet. Records of other topics are passed on at once.
 */
final class CompactingRecordSink implements Consumer<TopicRecord> {
    private record Key(String topic, int partition, String key) {}

    private final Consumer<TopicRecord> sink;
    private final Map<String, Boolean> compacted = new HashMap<>();
    private final Map<Key, TopicRecord> last = new LinkedHashMap<>();

    CompactingRecordSink(Consumer<TopicRecord> sink) {
        this.sink = sink;
    }

    @Override
    public void accept(TopicRecord record) {
        String key = record.key();
        if (key == null || !compacted.computeIfAbsent(record.topic(), CompactingRecordSink::isCompacted)) {
            sink.accept(record);
            return;
        }
        Key place = new Key(record.topic(), record.partition(), key);
        // remove first, so that the new entry goes to the end and the order of the partition is kept
        last.remove(place);
        last.put(place, record);
    }

    private static boolean isCompacted(String topic) {
        return Topics.spec(topic)
                .filter(spec -> "compact".equals(spec.config().get("cleanup.policy")))
                .isPresent();
    }

    /** Passes on the last record of each key, once the topics have been read to their end. */
    void finish() {
        last.values().forEach(sink);
        last.clear();
    }
}
