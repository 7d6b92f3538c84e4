package io.qonnect.testbed.history.kafka;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.Sha256;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.RecordedKafkaRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Records the topics of a running federation from their first offset, so that every record is read before it can be
 * compacted away. Of the reports, only heartbeats and component reports are kept. All instance methods except
 * {@link #close()} are synchronized.
 */
public final class TopicRecorder implements AutoCloseable {
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final List<RecordedKafkaRecord> records = new ArrayList<>();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private String lead = "lead-1";
    private long epoch;

    /**
     * Creates a recorder that starts at the first available offsets.
     *
     * @param clusters member clusters whose command and report topics are read, too
     */
    public TopicRecorder(String bootstrap, Collection<String> clusters) {
        consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrap,
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "none"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        List<String> topics = new ArrayList<>(List.of(
                Topics.SPECS,
                Topics.deadLetters(Topics.SPECS),
                Topics.APPLICATIONS,
                Topics.DECISIONS,
                Topics.PLACEMENTS,
                Topics.EVENTS));
        for (String cluster : clusters) {
            topics.add(Topics.commands(cluster));
            topics.add(Topics.reports(cluster));
        }
        topics.forEach(topic ->
                consumer.partitionsFor(topic).forEach(p -> partitions.add(new TopicPartition(topic, p.partition()))));
        consumer.assign(partitions);
        partitions.forEach(p -> consumer.seek(p, 0));
    }

    /** Reads for the given time or until the recorder is closed. */
    public synchronized void read(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0 && !stopped.get()) {
            consumer.poll(Duration.ofMillis(100)).forEach(this::trackNewestLead);
        }
    }

    /** Reads up to the present ends of all topics. */
    public synchronized void readToEnd() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        while (!stopped.get() && ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
            consumer.poll(Duration.ofMillis(100)).forEach(this::trackNewestLead);
        }
    }

    /** Returns whether the checks of a history need the records with this topic and key. */
    static boolean isRecorded(String topic, @Nullable String key) {
        return Topics.clusterOfReports(topic).isEmpty()
                || Report.HEARTBEAT_KEY.equals(key)
                || (key != null && key.startsWith(Report.COMPONENT_KEY));
    }

    private void trackNewestLead(ConsumerRecord<byte[], byte[]> record) {
        String key = text(record.key());
        if (!isRecorded(record.topic(), key)) {
            return;
        }
        Header id = record.headers().lastHeader("ce_id");
        byte @Nullable [] value = record.value();
        records.add(new RecordedKafkaRecord(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                id == null ? null : text(id.value()),
                key,
                text(value),
                value == null ? "" : Sha256.hex(value)));
        if (record.topic().equals(Topics.DECISIONS) && value != null) {
            Json.tryRead(value, Decision.class).ifPresent(this::trackNewestLead);
        }
    }

    /**
     * Remembers which lead wrote the highest epoch. The last record is no reliable guide, because a lead that was
     * paused may still write after its successor has begun.
     */
    private void trackNewestLead(Decision decision) {
        if (decision.epoch() >= epoch) {
            epoch = decision.epoch();
            lead = decision.lead();
        }
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the name of the current leader, that is, the process that wrote the highest epoch read so far. */
    public synchronized String lead() {
        return lead;
    }

    /** Returns all records read so far, in order within each partition. */
    public synchronized List<RecordedKafkaRecord> records() {
        return List.copyOf(records);
    }

    /** Interrupts a running read and closes the consumer. */
    @Override
    public void close() {
        stopped.set(true);
        synchronized (this) {
            consumer.close();
        }
    }
}
