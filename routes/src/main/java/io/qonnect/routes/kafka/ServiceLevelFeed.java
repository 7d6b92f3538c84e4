package io.qonnect.routes.kafka;

import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.topic.Topics;
import io.qonnect.routes.process.LeadLoopMessage;
import io.qonnect.routes.process.Mailbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes new records of {@code service-levels} to the main loop. The feed has its own consumer and thread, because the
 * lead must also work without this topic. Nothing waits for the feed, and the feed retries later if the topic or a
 * permission is missing.
 */
public final class ServiceLevelFeed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceLevelFeed.class);
    private static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition(Topics.SERVICE_LEVELS, 0));
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /**
     * Pause between polls, so that many measurements arrive in one fetch and the main loop handles them as one batch.
     */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Consumer<byte[], byte[]> consumer;
    private final Sink sink;
    private final LogThrottle throttle = new LogThrottle();
    private final Thread thread = new Thread(this::run, "inputs-service-levels");

    /** Receives decoded records; may block. */
    interface Sink {
        void accept(List<LeadLoopMessage> items) throws InterruptedException;
    }

    /**
     * Creates a feed that is not started.
     *
     * @param fatal called when the reading thread cannot continue
     */
    public ServiceLevelFeed(KafkaSettings settings, Mailbox mailbox, Thread.UncaughtExceptionHandler fatal) {
        this(new SizeLimitedConsumer(settings.tail("service-level-reader")), mailbox::putRecords);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(fatal);
    }

    ServiceLevelFeed(Consumer<byte[], byte[]> consumer, Sink sink) {
        this.consumer = consumer;
        this.sink = sink;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(read().toMillis());
            }
        } catch (InterruptedException | InterruptException closed) {
            // clear the interrupt flag, because the consumer refuses to close in an interrupted thread
            Thread.interrupted();
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    /**
     * Polls the topic once and passes its records to the main loop. Returns how long to wait before the next call,
     * which is longer if the topic is missing or cannot be read.
     */
    Duration read() throws InterruptedException {
        try {
            if (consumer.assignment().isEmpty()) {
                if (!consumer.listTopics(TIMEOUT).containsKey(Topics.SERVICE_LEVELS)) {
                    return RETRY;
                }
                consumer.assign(PARTITIONS);
            }
            sink.accept(decode(consumer.poll(TIMEOUT)));
            return PAUSE;
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            String why = AuthFailureExplainer.explain(e);
            if (throttle.isDue(why, System.nanoTime())) {
                LOG.warn(
                        "Service levels cannot be read and move nothing; retrying. topic={} why={}",
                        Topics.SERVICE_LEVELS,
                        why);
            }
            consumer.unsubscribe();
            return RETRY;
        }
    }

    private List<LeadLoopMessage> decode(ConsumerRecords<byte[], byte[]> records) {
        long nanos = System.nanoTime();
        Instant at = Instant.now();
        List<LeadLoopMessage> items = new ArrayList<>(records.count());
        records.forEach(
                record -> RecordDecoder.decodeOrSkip(record, nanos, at, false).ifPresent(items::add));
        return items;
    }

    @Override
    public void close() {
        if (thread.getState() == Thread.State.NEW) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        } else {
            thread.interrupt();
        }
    }
}
