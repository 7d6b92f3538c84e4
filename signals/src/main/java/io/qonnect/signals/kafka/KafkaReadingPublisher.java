package io.qonnect.signals.kafka;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes polled metric values to the topic {@code readings}, and needs no other Kafka permission. */
public final class KafkaReadingPublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaReadingPublisher.class);

    /**
     * Timeout for sending a record. The timeout is short, because a measurement counts as current from the time Kafka
     * receives it, however late that is.
     */
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Producer<String, String> producer;
    private final AtomicBoolean failing = new AtomicBoolean();

    public KafkaReadingPublisher(KafkaConnectionSettings access) {
        this(new KafkaProducer<>(
                access.client(Map.of(
                        "client.id",
                        "qonnect-signals",
                        "max.block.ms",
                        TIMEOUT_MILLIS,
                        "delivery.timeout.ms",
                        TIMEOUT_MILLIS,
                        "request.timeout.ms",
                        TIMEOUT_MILLIS / 2,
                        "reconnect.backoff.max.ms",
                        TIMEOUT_MILLIS / 2,
                        // Idempotence is off, because an idempotent producer never recovers from a missing permission.
                        // A duplicate reading is harmless.
                        "enable.idempotence",
                        false,
                        "linger.ms",
                        0,
                        "buffer.memory",
                        8 << 20)),
                new StringSerializer(),
                new StringSerializer()));
    }

    KafkaReadingPublisher(Producer<String, String> producer) {
        this.producer = producer;
    }

    /** Writes one record of metric values, and blocks until Kafka has stored it. */
    public void write(String source, String reading, @Nullable String carbonKind)
            throws IOException, InterruptedException {
        ProducerRecord<String, String> record = new ProducerRecord<>(Topics.READINGS, source, reading);
        RecordHeaders.addTo(
                record.headers(),
                RecordHeaders.of(Reading.TYPE, "signals", UUID.randomUUID().toString(), Instant.now(), null));
        if (carbonKind != null) {
            RecordHeaders.addTo(record.headers(), Map.of(Reading.KIND_HEADER, carbonKind));
        }
        try {
            producer.send(record).get();
        } catch (ExecutionException | KafkaException failed) {
            if (!failing.getAndSet(true)) {
                LOG.error(
                        "Readings cannot be written, sources poll again until they can topic={} reason={}",
                        Topics.READINGS,
                        AuthFailureExplainer.explain(failed));
            }
            throw new IOException("a reading of " + source + " was not written", failed);
        }
        if (failing.getAndSet(false)) {
            LOG.info("Readings are written again");
        }
    }

    /** Returns whether the last write failed. */
    public boolean isFailing() {
        return failing.get();
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(1));
    }
}
