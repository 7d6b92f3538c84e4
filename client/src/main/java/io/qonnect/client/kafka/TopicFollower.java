package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.PartitionRewinder;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Reads topics from their beginning to their present end, and then further records as they come. Partitions are
 * assigned manually: there is no consumer group and nothing is committed. Not thread safe.
 */
public final class TopicFollower implements ViewFeed {
    private static final Duration LONG_READ = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Interval between searches for new topics, such as those of a cluster that has just joined. */
    private static final Duration TOPIC_SEARCH_INTERVAL = Duration.ofSeconds(2);

    /**
     * The timeout for listing topics in {@link #pollMore}. It is short, so that an unreachable broker does not hold the
     * caller far beyond its own deadline.
     */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

    /**
     * How long a broker may hold a fetch request when there are no records. The time is short, because the consumer's
     * other requests wait behind the fetch.
     */
    private static final Duration COMMAND_FETCH_WAIT = Duration.ofMillis(100);

    private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;
    private final Predicate<String> wanted;
    private Consumer<TopicRecord> sink;
    private final KafkaConnectionSettings kafka;
    private final Map<String, Long> startOffsets = new HashMap<>();
    private Set<TopicPartition> assigned = Set.of();
    private Consumer<String> lossListener = topic -> {};
    private Function<String, Optional<Instant>> startTimes = topic -> Optional.empty();
    private long maxBacklog = Long.MAX_VALUE;
    private boolean recordsLost;
    private boolean readingForbidden;
    private boolean submitterAdmitted;
    private long searchedNanos;

    /**
     * Creates a follower.
     *
     * @param wanted selects topics by name; matching topics that are created later are included
     * @param sink receives every record; those of a partition in order
     */
    public TopicFollower(KafkaConnectionSettings kafka, Predicate<String> wanted, Consumer<TopicRecord> sink) {
        this(kafka, wanted, sink, open(kafka, COMMAND_FETCH_WAIT));
    }

    /** Returns a follower for a long-running process. It sends fewer fetch requests while the topics are idle. */
    public static TopicFollower longRunning(
            KafkaConnectionSettings kafka, Predicate<String> wanted, Consumer<TopicRecord> sink) {
        return new TopicFollower(kafka, wanted, sink, open(kafka, SHORT_TIMEOUT.dividedBy(2)));
    }

    TopicFollower(
            KafkaConnectionSettings kafka,
            Predicate<String> wanted,
            Consumer<TopicRecord> sink,
            org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer) {
        this.kafka = kafka;
        this.wanted = wanted;
        this.sink = sink;
        this.consumer = consumer;
    }

    private static KafkaConsumer<byte[], byte[]> open(KafkaConnectionSettings kafka, Duration fetchWait) {
        Map<String, Object> config = new HashMap<>();
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        // do not reset offsets automatically: poll() must fail if records were lost, instead of skipping them silently
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, (int) fetchWait.toMillis());
        config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 5000);
        // nobody reads this client's metrics, and registering them slows down a command's start
        config.put(ConsumerConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
        config.put(ConsumerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        try {
            return new SizeLimitedConsumer(kafka.client(config));
        } catch (KafkaException e) {
            throw ConnectionErrors.invalidBootstrap(kafka.bootstrapServers(), e);
        }
    }

    /** Skips the records of a topic before an offset. Must be called before reading. */
    public void skipTo(String topic, long offset) {
        startOffsets.put(topic, offset);
    }

    /** Skips the records that were written before a time. Must be called before reading. */
    public void skipBefore(Instant time) {
        startTimes = topic -> Optional.of(time);
    }

    /** Skips the records of one topic that were written before a time. Must be called before reading. */
    public void skipBefore(String topic, Instant time) {
        startTimes = name -> Optional.of(time).filter(any -> name.equals(topic));
    }

    /** Like {@link #skipBefore(String, Instant)}, and also skips all but the newest {@code maxRecords} of each partition. */
    public void skipBefore(String topic, Instant time, long maxRecords) {
        skipBefore(topic, time);
        maxBacklog = maxRecords;
    }

    /** Lets a user who may not read the federation read those wanted topics that Kafka shows. Must be called before reading. */
    void admitSubmitter() {
        submitterAdmitted = true;
    }

    /** Returns whether the last read found any of the wanted topics. */
    public boolean hasTopics() {
        return !assigned.isEmpty();
    }

    /**
     * Sets a listener that is called when records of a topic were deleted before they were read, for example while a
     * laptop slept. Must be called before reading.
     *
     * @param listener receives the topic's name; reading then continues at the first record that the topic still has
     */
    public void onRecordsLost(Consumer<String> listener) {
        lossListener = listener;
    }

    /** Reads up to the ends that the topics have at the time of the call. */
    @Override
    public void readToEnd() {
        do {
            recordsLost = false;
            readToEndOnce();
        } while (recordsLost);
    }

    /** Reads like {@link #readToEnd}, but for compacted topics delivers only the last record of each key. */
    public void readToEndCompacted() {
        Consumer<TopicRecord> direct = sink;
        CompactingRecordSink compaction = new CompactingRecordSink(direct);
        sink = compaction;
        try {
            long startNanos = System.nanoTime();
            readToEnd();
            // a long read leaves some topics seconds behind others, which would make their clusters look silent
            if (System.nanoTime() - startNanos > LONG_READ.toNanos()) {
                readToEnd();
            }
        } finally {
            sink = direct;
            compaction.finish();
        }
    }

    private void readToEndOnce() {
        try {
            assign(TIMEOUT);
            Map<TopicPartition, Long> ends = consumer.endOffsets(assigned);
            Set<TopicPartition> open = new HashSet<>(assigned);
            open.removeIf(p -> consumer.position(p) >= ends.getOrDefault(p, 0L));
            long lastResponseNanos = System.nanoTime();
            while (!open.isEmpty()) {
                if (deliver(Duration.ofMillis(100))) {
                    lastResponseNanos = System.nanoTime();
                } else if (System.nanoTime() - lastResponseNanos > TIMEOUT.toNanos()) {
                    throw timeoutFailure(); // poll() itself does not fail when no broker answers
                }
                open.removeIf(p -> consumer.position(p) >= ends.getOrDefault(p, 0L));
            }
        } catch (TimeoutException e) {
            throw timeoutFailure();
        } catch (AuthenticationException | AuthorizationException e) {
            throw ConnectionErrors.refused(kafka.bootstrapServers(), e);
        }
    }

    /**
     * Waits for new records up to a time limit and delivers the first batch. Goes on when brokers return after an
     * outage.
     */
    @Override
    public void pollMore(Duration atMost) {
        if (System.nanoTime() - searchedNanos > TOPIC_SEARCH_INTERVAL.toNanos()) {
            try {
                assign(SHORT_TIMEOUT);
            } catch (TimeoutException unreachable) {
                searchedNanos = System.nanoTime();
            }
        }
        if (assigned.isEmpty()) {
            throw RequestFailed.notAccepted(
                    "The Kafka at " + kafka.bootstrapServers() + " has no topic of QONNECT yet, so there is"
                            + " nothing to wait for. The first cluster that joins makes them, and so does a lead.");
        }
        deliver(atMost);
        if (recordsLost) {
            // records were lost and the topic is being read again from its beginning; reach its end before returning
            readToEnd();
        }
    }

    /** Returns whether the last read failed because the user may only write. */
    public boolean isReadingForbidden() {
        return readingForbidden;
    }

    private RequestFailed timeoutFailure() {
        return RequestFailed.notAccepted(
                "No Kafka broker answers at " + kafka.bootstrapServers() + " within " + TIMEOUT.toSeconds()
                        + " s; nothing was done. Check that it runs, or name another with --bootstrap-servers.");
    }

    private void assign(Duration atMost) {
        Set<TopicPartition> all = new HashSet<>();
        Map<String, List<PartitionInfo>> topics = consumer.listTopics(atMost);
        readingForbidden = !submitterAdmitted && ReadPermissionCheck.isReadForbidden(consumer, topics.keySet());
        if (readingForbidden) {
            throw ReadPermissionCheck.refusal();
        }
        topics.forEach((topic, partitions) -> {
            if (wanted.test(topic)) {
                partitions.forEach(p -> all.add(new TopicPartition(topic, p.partition())));
            }
        });
        if (!all.equals(assigned)) {
            Set<TopicPartition> added = new HashSet<>(all);
            added.removeAll(assigned);
            consumer.assign(all);
            PartitionRewinder.seek(consumer, added);
            added.stream()
                    .filter(p -> startOffsets.containsKey(p.topic()))
                    .forEach(p -> consumer.seek(p, startOffsets.getOrDefault(p.topic(), 0L)));
            seekToStartTimes(added);
            assigned = all;
        }
        searchedNanos = System.nanoTime();
    }

    private void seekToStartTimes(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> times = new HashMap<>();
        partitions.forEach(partition -> startTimes
                .apply(partition.topic())
                .ifPresent(time -> times.put(partition, Math.max(0, time.toEpochMilli()))));
        if (times.isEmpty()) {
            return;
        }
        // fetch the end offsets first, so that a record that arrives between the two requests is not skipped
        Map<TopicPartition, Long> starts = new HashMap<>(consumer.endOffsets(times.keySet()));
        consumer.offsetsForTimes(times).forEach((partition, first) -> {
            if (first != null) {
                starts.computeIfPresent(partition, (same, end) -> Math.max(first.offset(), end - maxBacklog));
            }
        });
        starts.forEach(consumer::seek);
    }

    /** Polls once and returns whether there were records. */
    private boolean deliver(Duration atMost) {
        List<TopicRecord> entries = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> r : poll(atMost)) {
            String key = r.key() == null ? null : new String(r.key(), StandardCharsets.UTF_8);
            entries.add(new TopicRecord(
                    r.topic(),
                    r.partition(),
                    r.offset(),
                    r.timestamp(),
                    key,
                    r.value(),
                    RecordHeaders.version(r.headers()).orElse(null),
                    r.topic().equals(Topics.DECISIONS) && RecordHeaders.isOfEarlierRelease(r.headers())));
        }
        entries.forEach(sink);
        return !entries.isEmpty();
    }

    private ConsumerRecords<byte[], byte[]> poll(Duration atMost) {
        try {
            return consumer.poll(atMost);
        } catch (OffsetOutOfRangeException e) {
            PartitionRewinder.seek(consumer, e.partitions());
            e.partitions().forEach(p -> lossListener.accept(p.topic()));
            recordsLost = true;
            return ConsumerRecords.empty();
        }
    }

    @Override
    public void close() {
        consumer.close(org.apache.kafka.clients.consumer.CloseOptions.timeout(Duration.ZERO));
    }
}
