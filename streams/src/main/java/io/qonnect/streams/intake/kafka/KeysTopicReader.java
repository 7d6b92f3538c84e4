package io.qonnect.streams.intake.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.intake.SealingSetup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads the announcement in {@code keys}. Intake asks only if its state store has none. */
public final class KeysTopicReader implements SealingSetup.Announcements {
    private static final TopicPartition PARTITION = new TopicPartition(Topics.KEYS, 0);

    /** Longest time for which one request holds up Intake and Score, which share a thread. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<Consumer<byte[], byte[]>> consumers;

    /** Creates a reader, which connects only when it is asked. */
    public KeysTopicReader(KafkaConnectionSettings kafka, String process) {
        this(() -> new SizeLimitedConsumer(kafka.client(Map.of(
                ConsumerConfig.CLIENT_ID_CONFIG,
                process + "-keys",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                10,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false))));
    }

    KeysTopicReader(Supplier<Consumer<byte[], byte[]>> consumers) {
        this.consumers = consumers;
    }

    @Override
    public Optional<SealingStatus> newest() throws Unreadable {
        try (Consumer<byte[], byte[]> consumer = consumers.get()) {
            return consumer.partitionsFor(Topics.KEYS, TIMEOUT).isEmpty() ? Optional.empty() : read(consumer);
        } catch (KafkaException e) {
            throw new Unreadable(e);
        }
    }

    private static Optional<SealingStatus> read(Consumer<byte[], byte[]> consumer) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        consumer.assign(List.of(PARTITION));
        long end = consumer.endOffsets(List.of(PARTITION), TIMEOUT).getOrDefault(PARTITION, 0L);
        Optional<SealingStatus> newest = Optional.empty();
        while (consumer.position(PARTITION, TIMEOUT) < end) {
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException(Topics.KEYS + " was not read within " + TIMEOUT.toSeconds() + " s");
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(500))) {
                newest = Optional.ofNullable(record.value()).flatMap(value -> Json.tryRead(value, SealingStatus.class));
            }
        }
        return newest;
    }
}
