package io.qonnect.streams.assess.kafka;

import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.assess.ReadingValidator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and checks {@code readings} in its own thread, no faster than the Assess stage consumes the records. */
public final class ReadingsTopicReader implements ReadingsFeed {

    private static final Logger LOG = LoggerFactory.getLogger(ReadingsTopicReader.class);
    private static final TopicPartition PARTITION = new TopicPartition(Topics.READINGS, 0);
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final int MAX_WAITING = 2_000;

    private final BlockingQueue<ReadingValidator.CheckedReading> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final ReadingValidator validator = new ReadingValidator();
    private final LogThrottle warningThrottle = new LogThrottle();
    private final Map<String, Object> settings;
    private final Thread thread;
    private long next;

    /**
     * Starts reading at the given offset.
     *
     * @param process name of the process, used in the client id
     */
    public ReadingsTopicReader(KafkaConnectionSettings kafka, String process, long offset) {
        settings = kafka.client(Map.of(
                ConsumerConfig.CLIENT_ID_CONFIG,
                process + "-readings",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                (int) PAUSE.toMillis(),
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false));
        next = offset;
        thread = new Thread(this::run, process + "-readings");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                readUntilFailure();
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException | InterruptException closed) {
            LOG.debug("Readings are no longer read here");
        }
    }

    private void readUntilFailure() throws InterruptedException {
        try (KafkaConsumer<byte[], byte[]> consumer = new SizeLimitedConsumer(settings)) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, next);
            while (true) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(PAUSE)) {
                    next = record.offset() + 1;
                    Optional<ReadingValidator.CheckedReading> checked = validator.check(
                            record.offset(),
                            Instant.ofEpochMilli(record.timestamp()),
                            record.value(),
                            kindHeader(record));
                    if (checked.isPresent()) {
                        waiting.put(checked.get());
                    }
                }
            }
        } catch (InterruptException closed) {
            throw closed;
        } catch (RuntimeException e) {
            if (warningThrottle.isDue(e.toString(), System.nanoTime())) {
                LOG.warn(
                        "Readings cannot be read; their last values stay, and reading is tried again. topic={} why={}",
                        Topics.READINGS,
                        e.toString());
            }
        }
    }

    @Override
    public List<ReadingValidator.CheckedReading> take() {
        List<ReadingValidator.CheckedReading> taken = new ArrayList<>();
        waiting.drainTo(taken);
        return taken;
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private static @Nullable String kindHeader(ConsumerRecord<?, ?> record) {
        return Optional.ofNullable(record.headers().lastHeader(Reading.KIND_HEADER))
                .map(Header::value)
                .map(value -> new String(value, StandardCharsets.US_ASCII))
                .orElse(null);
    }
}
