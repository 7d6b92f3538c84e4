package io.qonnect.testbed.bench;

import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Records when each application reached each topic between {@code specs} and the command topics. The time is taken from
 * the record's {@code ce_time} header, or from the record's timestamp if the header is missing.
 */
final class StageTimestampRecorder implements AutoCloseable {
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final StageTimestamps times;
    private final WallClockConverter clock;

    StageTimestampRecorder(String bootstrap, StageTimestamps times, WallClockConverter clock) {
        this.times = times;
        this.clock = clock;
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", bootstrap);
        config.put("enable.auto.commit", false);
        consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Starts at the current end of all topics. */
    void start() {
        List<TopicPartition> partitions = partitions();
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
    }

    private static Optional<PipelineStage> hop(String topic) {
        return switch (topic) {
            case Topics.SPECS -> Optional.of(PipelineStage.specs);
            case Topics.APPLICATIONS -> Optional.of(PipelineStage.applications);
            case Topics.SCORE_SHEETS -> Optional.of(PipelineStage.sheets);
            case Topics.DECISIONS -> Optional.of(PipelineStage.decisions);
            default -> Topics.clusterOfCommands(topic).map(c -> PipelineStage.commands);
        };
    }

    private List<TopicPartition> partitions() {
        List<TopicPartition> partitions = new ArrayList<>();
        consumer.listTopics().forEach((topic, infos) -> {
            if (hop(topic).isPresent()) {
                infos.forEach(i -> partitions.add(new TopicPartition(topic, i.partition())));
            }
        });
        return partitions;
    }

    /**
     * Reads all records written since {@link #start}. Called after the measurement, so that reading does not affect the
     * measured times.
     */
    void collect() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            consumer.poll(Duration.ofMillis(100)).forEach(this::onRecord);
        }
    }

    private void onRecord(ConsumerRecord<byte[], byte[]> record) {
        if (record.key() == null || record.value() == null) {
            return;
        }
        String[] parts = new String(record.key(), StandardCharsets.UTF_8).split("/", -1);
        if (parts.length >= 2) {
            hop(record.topic())
                    .ifPresent(h -> times.recordStage(parts[0] + "/" + parts[1], h, clock.nanos(written(record))));
        }
    }

    private static Instant written(ConsumerRecord<?, ?> record) {
        Header header = record.headers().lastHeader("ce_time");
        if (header != null) {
            try {
                return Instant.parse(new String(header.value(), StandardCharsets.UTF_8));
            } catch (DateTimeParseException e) {
                return Instant.ofEpochMilli(record.timestamp());
            }
        }
        return Instant.ofEpochMilli(record.timestamp());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
