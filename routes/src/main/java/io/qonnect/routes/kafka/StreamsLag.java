package io.qonnect.routes.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.qonnect.kb.access.LogThrottle;
import io.qonnect.kb.access.kafka.Refusal;
import io.qonnect.kb.topic.Topics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how far the stages of Streams are behind their topics. The leads do this, because the answer matters most
 * when no instance of Streams runs.
 */
public final class StreamsLag implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsLag.class);
    private static final long INTERVAL_SECONDS = 5;
    private static final TopicPartition INBOX = new TopicPartition(Topics.SPECS, 0);

    private final Admin admin;
    private final Stage intake = new Stage("intake");
    private final Stage score = new Stage("score");
    private final Stage assess = new Stage("assess");
    private final LogThrottle throttle = new LogThrottle();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "streams-lag"));

    /** The gauges of one stage. Both are NaN while Kafka does not tell the offsets. */
    private static final class Stage {
        private volatile double lag = Double.NaN;
        private volatile double stalled = Double.NaN;
        private long read = -1;
        private long advanced;

        Stage(String name) {
            Gauge.builder("qonnect.streams.lag.records", () -> lag)
                    .description("Records that wait for a stage of Streams")
                    .tag("stage", name)
                    .register(Metrics.globalRegistry);
            Gauge.builder("qonnect.streams.stalled.seconds", () -> stalled)
                    .description("Time for which records have waited while the stage has read none")
                    .tag("stage", name)
                    .register(Metrics.globalRegistry);
        }

        void measured(long nowRead, long waiting) {
            long now = System.nanoTime();
            if (waiting == 0 || nowRead != read) {
                advanced = now;
            }
            read = nowRead;
            lag = (double) waiting;
            stalled = (now - advanced) / 1e9;
        }

        void unknown() {
            lag = Double.NaN;
            stalled = Double.NaN;
            read = -1;
        }
    }

    /** The admin client is not closed with this object. */
    public StreamsLag(Admin admin) {
        this.admin = admin;
    }

    public void start() {
        var unused = thread.scheduleWithFixedDelay(this::measure, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void measure() {
        try {
            Set<String> topics = admin.listTopics().names().get();
            Map<TopicPartition, Long> scored = committed(Topics.SCORE_GROUP, topics);
            measure(intake, Map.of(INBOX, Objects.requireNonNullElse(scored.remove(INBOX), 0L)));
            measure(score, scored);
            measure(assess, committed(Topics.ASSESS_GROUP, topics));
        } catch (ExecutionException failed) {
            Stream.of(intake, score, assess).forEach(Stage::unknown);
            String why = Refusal.why(failed);
            if (throttle.isDue(why, System.nanoTime())) {
                LOG.warn(
                        "The lag of Streams cannot be measured; a lead needs the rights of `qonnect acls lead`. why={}",
                        why);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<TopicPartition, Long> committed(String group, Set<String> topics)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, offset) -> {
                    if (offset != null && topics.contains(partition.topic())) {
                        offsets.put(partition, offset.offset());
                    }
                });
        return offsets;
    }

    private void measure(Stage stage, Map<TopicPartition, Long> committed)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> begins = offsets(committed.keySet(), OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(committed.keySet(), OffsetSpec.latest());
        long read = 0;
        long waiting = 0;
        for (Map.Entry<TopicPartition, Long> next : committed.entrySet()) {
            long position = Math.max(next.getValue(), begins.getOrDefault(next.getKey(), 0L));
            read += position;
            waiting += Math.max(0, ends.getOrDefault(next.getKey(), 0L) - position);
        }
        stage.measured(read, waiting);
    }

    private Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which)
            throws ExecutionException, InterruptedException {
        return admin
                .listOffsets(partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> which)))
                .all()
                .get()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, found -> found.getValue().offset()));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
