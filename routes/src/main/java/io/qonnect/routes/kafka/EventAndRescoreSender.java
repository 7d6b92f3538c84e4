package io.qonnect.routes.kafka;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.topic.Topics;
import io.qonnect.routes.process.LeadLoopAdapters;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes events for operators to the topic {@code events}, and requests to score an application again to the topic
 * {@code rescore}. Never blocks the caller: up to 10,000 records are queued, and further records are dropped.
 */
public final class EventAndRescoreSender implements LeadLoopAdapters.Outbox, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventAndRescoreSender.class);
    private static final int MAX_WAITING = 10_000;

    /**
     * The producer's {@code linger.ms}. It can be long, because events are not urgent, and {@link #rescore} flushes its
     * requests explicitly.
     */
    private static final int LINGER_MILLIS = 200;

    private final String source;
    private final Producer<byte[], byte[]> producer;
    private final AtomicLong newestRequest = new AtomicLong();

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            task -> new Thread(task, "outbox"),
            (task, pool) -> LOG.warn(
                    "An event or a request to Score is dropped, because the queue is full. waiting={}", MAX_WAITING));

    public EventAndRescoreSender(KafkaSettings settings) {
        this(settings.name(), producer(settings));
    }

    EventAndRescoreSender(String source, Producer<byte[], byte[]> producer) {
        this.source = source;
        this.producer = producer;
    }

    private static Producer<byte[], byte[]> producer(KafkaSettings settings) {
        Map<String, Object> config = settings.producer("outbox");
        config.put(ProducerConfig.LINGER_MS_CONFIG, LINGER_MILLIS);
        config.put(
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                LINGER_MILLIS + (int) settings.silence().toMillis());
        // idempotence is off, because a producer whose request for an id is refused never retries that request
        // (KAFKA-20237). Duplicates do no harm here
        config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        return new KafkaProducer<>(config);
    }

    @Override
    public void event(Event event) {
        String about = event.application() == null ? event.cluster() : event.application();
        send(() -> RecordFactory.of(
                Topics.EVENTS,
                about == null ? "" : about,
                Json.bytes(event),
                "io.qonnect.event.v1",
                source,
                id(),
                null));
    }

    @Override
    public void rescore(RescoreRequest rescore) {
        send(() -> RecordFactory.of(
                Topics.RESCORE,
                rescore.application().toString(),
                Json.bytes(rescore),
                "io.qonnect.rescore.v1",
                source,
                id(),
                null));
        long request = newestRequest.incrementAndGet();
        thread.execute(() -> flushIfNewest(request));
    }

    /**
     * Flushes the producer, so that a {@link RescoreRequest} does not wait for {@code linger.ms}. Does nothing if a
     * newer request is queued, so that a burst of requests is flushed only once.
     *
     * @param request sequence number of the request that scheduled this flush
     */
    private void flushIfNewest(long request) {
        if (request == newestRequest.get()) {
            try {
                producer.flush();
            } catch (InterruptException closing) {
                LOG.debug("The outbox was closed during a flush.", closing);
            }
        }
    }

    private static String id() {
        return UUID.randomUUID().toString();
    }

    private void send(Supplier<ProducerRecord<byte[], byte[]>> record) {
        thread.execute(() -> {
            try {
                var _ = producer.send(record.get(), (metadata, failure) -> {
                    if (failure != null) {
                        LOG.warn("An event or a request to Score was not sent. why={}", failure.toString());
                    }
                });
            } catch (KafkaException e) {
                LOG.warn("An event or a request to Score was not sent. why={}", e.toString());
            }
        });
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(1, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        producer.close(Duration.ofSeconds(1));
    }
}
