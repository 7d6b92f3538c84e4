package io.qonnect.routes.kafka;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes to an {@link Topics#isOptional optional} topic, and never blocks the caller. Each sender has a thread and a producer of its own, so that a missing topic or permission delays no command and no event. The producer is created for the first write. */
public final class OptionalTopicSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OptionalTopicSender.class);

    private final KafkaSettings settings;
    private final String name;
    private final String topic;
    private final String type;
    private final ExecutorService thread;

    /** The newest unsent value of each key; empty = a tombstone. A repeated request replaces it, which bounds the queue. */
    private final Map<String, Optional<Record>> waiting = new ConcurrentHashMap<>();

    private volatile @Nullable Producer<byte[], byte[]> producer;

    /**
     * Creates a sender.
     *
     * @param name names the thread and the producer
     * @param type the CloudEvents type of the records
     */
    public OptionalTopicSender(KafkaSettings settings, String name, String topic, String type) {
        this.settings = settings;
        this.name = name;
        this.topic = topic;
        this.type = type;
        thread = Executors.newSingleThreadExecutor(task -> new Thread(task, name));
    }

    /** Writes a record as JSON; null = a tombstone. A failure is only logged. */
    public void write(String key, @Nullable Record value) {
        if (waiting.put(key, Optional.ofNullable(value)) == null) {
            try {
                thread.execute(() -> send(
                        key,
                        Objects.requireNonNull(waiting.remove(key))
                                .map(Json::bytes)
                                .orElse(null)));
            } catch (RejectedExecutionException e) {
                LOG.debug("A record is not written, because the sender is stopping.", e);
            }
        }
    }

    private void send(String key, byte @Nullable [] value) {
        try {
            var _ = producer()
                    .send(
                            RecordFactory.of(
                                    topic,
                                    key,
                                    value,
                                    type,
                                    settings.name(),
                                    UUID.randomUUID().toString(),
                                    null),
                            (metadata, failure) -> {
                                if (failure != null) {
                                    warn(key, failure);
                                }
                            });
        } catch (KafkaException e) {
            warn(key, e);
        }
    }

    private void warn(String key, Exception failure) {
        LOG.warn(
                "A record was not written, and will be sent again. topic={} key={} why={}",
                topic,
                key,
                AuthFailureExplainer.explain(failure));
    }

    private Producer<byte[], byte[]> producer() {
        Producer<byte[], byte[]> open = producer;
        if (open == null) {
            Map<String, Object> config = settings.producer(name);
            // an idempotent producer does not recover when a permission is granted later, and duplicates do no harm
            config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
            open = new KafkaProducer<>(config);
            producer = open;
        }
        return open;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Producer<byte[], byte[]> open = producer;
        if (open != null) {
            open.close(Duration.ofSeconds(1));
        }
    }
}
