package io.qonnect.streams.kafka;

import io.qonnect.kb.topic.Topics;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes auxiliary records, such as events, dead letters and application versions, without blocking the stream thread.
 * An ordinary producer blocks for up to a minute if a topic is missing. That would delay all clusters, because one
 * thread assesses them all. This writer instead creates the topic and retries on a separate thread. Thread safe.
 */
final class AuxiliaryRecordWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuxiliaryRecordWriter.class);

    private static final String DEAD_LETTERS = Topics.deadLetters("");

    /**
     * Upper limit in bytes for the auxiliary records that wait for a retry. The pending records of {@code versions}
     * have a separate limit of the same size.
     */
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    private static final Duration DELAY = Duration.ofMillis(50);

    /**
     * The send attempt before which the writer creates the record's topic, in case it is missing. The first attempt may
     * fail merely because the producer has no metadata for the topic yet, so the writer retries once before that.
     */
    private static final int ATTEMPTS_BEFORE_TOPIC_CREATION = 3;

    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration REFUSAL_REPEATED_AFTER = Duration.ofHours(1);

    /**
     * Longest time for which an offset commit waits in {@link #awaitPending} for this writer's records to be
     * acknowledged.
     */
    private static final Duration SETTLE_TIMEOUT = Duration.ofMillis(500);

    private final Producer<byte[], byte[]> producer;
    private final Consumer<String> topicCreator;
    private final String source;
    private final ScheduledExecutorService retries;
    private final Map<String, Long> refusalsReported = new HashMap<>();

    /**
     * The newest pending record for each key of {@code versions} and {@code keys}. A retry of an older record must not overwrite the
     * newest.
     */
    private final Map<RecordKey, ProducerRecord<byte[], byte[]>> newest = new ConcurrentHashMap<>();

    /**
     * Total size in bytes of the pending records of {@code versions}. The producer's buffer does not limit this size,
     * because the buffer counts compressed bytes.
     */
    private final AtomicLong pendingVersionBytes = new AtomicLong();

    private long pendingRecords;
    private long waitingBytes;

    /**
     * Whether {@link #awaitPending} has timed out. While this is set, offset commits do not wait for this writer. Reset
     * when no record is pending any more.
     */
    private boolean stuck;

    /**
     * Creates a writer that owns the producer.
     *
     * @param producer producer that does not block: {@code max.block.ms} is 0
     * @param topicCreator creates a topic unless it exists; throws when that fails
     * @param source name of the process, used as source of its events
     */
    AuxiliaryRecordWriter(Producer<byte[], byte[]> producer, Consumer<String> topicCreator, String source) {
        this.producer = producer;
        this.topicCreator = topicCreator;
        this.source = source;
        this.retries = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, source + "-notes");
            thread.setDaemon(true);
            return thread;
        });
    }

    static boolean isAuxiliaryTopic(String topic) {
        return topic.equals(Topics.EVENTS)
                || topic.equals(Topics.SERVICE_LEVELS)
                || topic.equals(Topics.HISTORY)
                || topic.equals(Topics.VERSIONS)
                || topic.equals(Topics.TENANTS)
                || topic.equals(Topics.KEYS)
                || topic.endsWith(DEAD_LETTERS);
    }

    /** Sends an auxiliary record without blocking. */
    void write(ProducerRecord<byte[], byte[]> record) {
        count(1);
        if (isReplaceable(record)) {
            newest.put(RecordKey.of(record), record);
        }
        if (isVersion(record) && pendingVersionBytes.addAndGet(bytes(record)) > MAX_BYTES) {
            lose(record, new IllegalStateException("too many versions wait for Kafka"));
            return;
        }
        send(record, 1, System.nanoTime());
    }

    private void send(ProducerRecord<byte[], byte[]> record, int tries, long since) {
        var _ = producer.send(record, (written, failure) -> {
            if (failure == null) {
                finish(record);
            } else if (failure instanceof TimeoutException
                    && System.nanoTime() - since < DELIVERY_TIMEOUT.toNanos()
                    && reserveRetryBytes(record)) {
                sendLater(record, tries, since, failure);
            } else {
                lose(record, failure);
            }
        });
    }

    private void sendLater(ProducerRecord<byte[], byte[]> record, int tries, long since, Exception failure) {
        try {
            var _ = retries.schedule(
                    () -> sendAgain(record, tries + 1, since), DELAY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            lose(record, failure);
        }
    }

    private void sendAgain(ProducerRecord<byte[], byte[]> record, int tries, long since) {
        releaseRetryBytes(record);
        try {
            if (tries == ATTEMPTS_BEFORE_TOPIC_CREATION) {
                topicCreator.accept(record.topic());
            }
            if (isReplaceable(record) && !record.equals(newest.get(RecordKey.of(record)))) {
                finish(record);
            } else {
                send(record, tries, since);
            }
        } catch (RuntimeException refused) {
            lose(record, refused);
        }
    }

    private void lose(ProducerRecord<byte[], byte[]> record, Exception why) {
        if (!isKnownRefusal(record.topic(), why)) {
            LOG.error("Cannot write a record, it is lost topic={} bytes={}", record.topic(), bytes(record), why);
            if (!record.topic().equals(Topics.EVENTS)) {
                write(WriteFailureHandler.notWritten(source, record, why));
            }
        }
        finish(record);
    }

    private void finish(ProducerRecord<byte[], byte[]> record) {
        if (isVersion(record)) {
            pendingVersionBytes.addAndGet(-bytes(record));
        }
        if (isReplaceable(record)) {
            newest.remove(RecordKey.of(record), record);
        }
        count(-1);
    }

    private record RecordKey(String topic, ByteBuffer key) {
        static RecordKey of(ProducerRecord<byte[], byte[]> record) {
            return new RecordKey(record.topic(), ByteBuffer.wrap(record.key()));
        }
    }

    /** Whether readers take the last record of a key for the newest. */
    private static boolean isReplaceable(ProducerRecord<byte[], byte[]> record) {
        return isVersion(record) || record.topic().equals(Topics.KEYS);
    }

    private static boolean isVersion(ProducerRecord<byte[], byte[]> record) {
        return record.topic().equals(Topics.VERSIONS);
    }

    /**
     * Whether a failure is an authorization error that was already reported for the topic within the last hour. Such
     * errors are not reported each time, because a missing ACL makes every write to the topic fail.
     */
    private synchronized boolean isKnownRefusal(String topic, Exception why) {
        if (!(why instanceof AuthorizationException)) {
            return false;
        }
        long now = System.nanoTime();
        Long reported = refusalsReported.get(topic);
        if (reported != null && now - reported < REFUSAL_REPEATED_AFTER.toNanos()) {
            return true;
        }
        refusalsReported.put(topic, now);
        return false;
    }

    /**
     * Waits until all auxiliary records are written; called before a commit. After one timeout, later commits skip the
     * wait until none is pending any more. Pending records are lost if the process is killed.
     */
    synchronized void awaitPending() {
        long startNanos = System.nanoTime();
        try {
            while (pendingRecords > 0 && !stuck) {
                long left = SETTLE_TIMEOUT.toNanos() - (System.nanoTime() - startNanos);
                if (left <= 0) {
                    stuck = true;
                } else {
                    TimeUnit.NANOSECONDS.timedWait(this, left);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void count(int change) {
        pendingRecords += change;
        if (pendingRecords == 0) {
            stuck = false;
            notifyAll();
        }
    }

    private synchronized boolean reserveRetryBytes(ProducerRecord<byte[], byte[]> record) {
        boolean fits = waitingBytes + bytes(record) <= MAX_BYTES;
        waitingBytes += fits ? bytes(record) : 0;
        return fits;
    }

    private synchronized void releaseRetryBytes(ProducerRecord<byte[], byte[]> record) {
        waitingBytes -= bytes(record);
    }

    private static int bytes(ProducerRecord<byte[], byte[]> record) {
        return record.value() == null ? 0 : record.value().length;
    }

    @Override
    public void close() {
        awaitPending();
        retries.shutdownNow();
        producer.close(SETTLE_TIMEOUT);
    }
}
