package io.qonnect.streams.intake.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.VersionTopicKeys;
import io.qonnect.streams.intake.SealingSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the kept versions of one application from {@code versions}, whichever release wrote them. The reader remembers
 * the offset of each key, so only its first call reads the whole topic. A call that runs out of time keeps its progress
 * for the next one. Thread safe.
 */
public final class VersionsTopicReader implements KeptVersions, SealingSetup.VersionRecords {
    private static final Logger LOG = LoggerFactory.getLogger(VersionsTopicReader.class);
    private static final TopicPartition PARTITION = new TopicPartition(Topics.VERSIONS, 0);

    /** Longest time for which one call holds up Intake and Score, which share a thread. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<Consumer<byte[], byte[]>> consumers;
    private final Map<String, Long> offsets = new HashMap<>();

    /** The offset up to which {@link #offsets} covers the topic. */
    private long indexed;

    /**
     * Creates a reader, which connects only when it is asked.
     *
     * @param process name of the process, used in the client id
     */
    public VersionsTopicReader(KafkaConnectionSettings kafka, String process) {
        this(() -> new SizeLimitedConsumer(kafka.client(Map.of(
                ConsumerConfig.CLIENT_ID_CONFIG,
                process + "-versions",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                // a fetch that waits at the end of the topic would delay the one after the next seek
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                10,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false))));
    }

    VersionsTopicReader(Supplier<Consumer<byte[], byte[]>> consumers) {
        this.consumers = consumers;
    }

    @Override
    public List<Wish> of(AppKey application) {
        List<Wish> versions = new ArrayList<>();
        read(List.of(application), (key, wish) -> versions.add(wish));
        return versions;
    }

    @Override
    public synchronized void read(List<AppKey> applications, BiConsumer<String, Wish> reader) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (Consumer<byte[], byte[]> consumer = consumers.get()) {
            consumer.assign(List.of(PARTITION));
            long end =
                    consumer.endOffsets(List.of(PARTITION), timeLeft(deadline)).getOrDefault(PARTITION, 0L);
            index(consumer, end, deadline);
            read(consumer, applications, reader, deadline);
        } catch (KafkaException e) {
            LOG.warn("Kept versions cannot be read application={} why={}", applications.get(0), e.toString());
            throw new Unreadable(e);
        }
    }

    private void index(Consumer<byte[], byte[]> consumer, long end, long deadline) {
        if (end < indexed) { // the topic was made anew
            offsets.clear();
            indexed = 0;
        }
        consumer.seek(PARTITION, indexed);
        while (indexed < end) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(pollTime(deadline))) {
                if (record.key() != null) {
                    offsets.compute(
                            new String(record.key(), UTF_8),
                            (key, before) -> record.value() == null ? null : record.offset());
                }
            }
            indexed = consumer.position(PARTITION, TIMEOUT);
        }
    }

    private void read(
            Consumer<byte[], byte[]> consumer,
            List<AppKey> applications,
            BiConsumer<String, Wish> reader,
            long deadline) {
        NavigableSet<Long> wanted = new TreeSet<>();
        for (AppKey application : applications) {
            for (int slot = 0; slot < VersionTopicKeys.COUNT; slot++) {
                Optional.ofNullable(offsets.get(VersionTopicKeys.key(application, slot)))
                        .ifPresent(wanted::add);
            }
        }
        while (!wanted.isEmpty()) {
            if (consumer.position(PARTITION, TIMEOUT) != wanted.first()) {
                consumer.seek(PARTITION, wanted.first());
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(pollTime(deadline))) {
                if (wanted.contains(record.offset()) && record.value() != null) {
                    String key = new String(record.key(), UTF_8);
                    Json.tryRead(record.value(), Wish.class)
                            .filter(wish -> wish.application().toString().equals(VersionTopicKeys.applicationOf(key)))
                            .ifPresent(wish -> reader.accept(key, wish));
                }
            }
            // compaction may have removed a wanted record
            wanted.headSet(consumer.position(PARTITION, TIMEOUT)).clear();
        }
    }

    private static Duration pollTime(long deadline) {
        return Duration.ofMillis(Math.min(500, timeLeft(deadline).toMillis()));
    }

    private static Duration timeLeft(long deadline) {
        long nanos = deadline - System.nanoTime();
        if (nanos <= 0) {
            throw new TimeoutException(Topics.VERSIONS + " was not read within " + TIMEOUT.toSeconds() + " s");
        }
        return Duration.ofNanos(nanos);
    }
}
