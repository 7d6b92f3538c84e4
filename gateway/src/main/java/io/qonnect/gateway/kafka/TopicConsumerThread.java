package io.qonnect.gateway.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that consumes topics for as long as the gateway runs, and resumes after a Kafka outage. */
public final class TopicConsumerThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TopicConsumerThread.class);

    /**
     * The interval at which the end offsets of the topics are requested. These requests detect a Kafka outage, which a
     * consumer's poll does not report.
     */
    private static final Duration END_CHECK_INTERVAL = Duration.ofSeconds(2);

    private static final int MAX_BATCH = 500;

    /** The receiver of the records. Its methods are called on the consumer thread. */
    public interface Sink {
        void accept(List<TopicRecord> records);

        /** Reports that a topic lost records before they were read. */
        default void recordsLost(String topic) {}

        /** Reports that all records written before the given time have been delivered. */
        default void caughtUp(Instant at) {}
    }

    private final KafkaConnectionSettings kafka;
    private final Predicate<String> topics;
    private final Consumer<TopicFollower> setUp;
    private final Sink sink;
    private final Thread thread;
    private final List<TopicRecord> batch = new ArrayList<>();
    private @Nullable TopicFollower follower;
    private boolean failing;

    /**
     * Creates the consumer thread without starting it.
     *
     * @param setUp sets the start offsets; called once, before the first record is read
     */
    public TopicConsumerThread(
            String name,
            KafkaConnectionSettings kafka,
            Predicate<String> topics,
            Consumer<TopicFollower> setUp,
            Sink sink) {
        this.kafka = kafka;
        this.topics = topics;
        this.setUp = setUp;
        this.sink = sink;
        thread = new Thread(this::run, name);
    }

    public void start() {
        thread.start();
    }

    /** Returns whether the consumer thread is running. Only a bug ends it before {@link #close}. */
    public boolean isAlive() {
        return thread.isAlive();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                followOrWait();
            }
        } catch (InterruptedException | InterruptException stopped) {
            LOG.debug("The feed was stopped. feed={}", thread.getName(), stopped);
        } finally {
            // the consumer refuses to close on an interrupted thread
            Thread.interrupted();
            Optional.ofNullable(follower).ifPresent(TopicFollower::close);
        }
    }

    private void followOrWait() throws InterruptedException {
        try {
            follow(follower());
        } catch (InterruptException stopped) {
            throw stopped;
        } catch (RequestFailed | KafkaException e) {
            flush();
            if (!failing) {
                LOG.warn("The topics cannot be read; retrying. feed={} why={}", thread.getName(), e.getMessage());
            }
            failing = true;
            // a pause between retries: nothing announces that the brokers are back
            Thread.sleep(END_CHECK_INTERVAL.toMillis());
        }
    }

    /**
     * Returns the topic follower, and creates it on first use. Creation fails while the brokers' host name cannot be
     * resolved.
     */
    private TopicFollower follower() {
        if (follower == null) {
            follower = TopicFollower.longRunning(kafka, topics, this::add);
            follower.onRecordsLost(topic -> {
                flush();
                sink.recordsLost(topic);
            });
            setUp.accept(follower);
        }
        return follower;
    }

    private void follow(TopicFollower from) {
        Instant requestedAt = Instant.now();
        from.readToEnd();
        flush();
        sink.caughtUp(requestedAt);
        if (failing && from.hasTopics()) {
            LOG.info("The topics can be read again. feed={}", thread.getName());
            failing = false;
        }
        long until = System.nanoTime() + END_CHECK_INTERVAL.toNanos();
        for (long left = END_CHECK_INTERVAL.toNanos(); left > 0; left = until - System.nanoTime()) {
            from.pollMore(Duration.ofNanos(left));
            flush();
        }
    }

    private void add(TopicRecord record) {
        batch.add(record);
        if (batch.size() >= MAX_BATCH) {
            flush();
        }
    }

    private void flush() {
        if (!batch.isEmpty()) {
            List<TopicRecord> records = List.copyOf(batch);
            batch.clear();
            sink.accept(records);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(END_CHECK_INTERVAL.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
