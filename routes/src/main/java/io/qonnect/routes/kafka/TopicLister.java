package io.qonnect.routes.kafka;

import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the topics periodically for the readers of a replica. Asks once for the number of partitions of each
 * partitioned topic that the leader reads.
 */
public final class TopicLister implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TopicLister.class);

    private final Admin admin;
    private final Duration interval;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "topics"));
    private final AtomicBoolean unreachable = new AtomicBoolean();

    /** Limits repeated log messages. Used only by the admin client's thread. */
    private final LogThrottle throttle = new LogThrottle();

    /** Numbers of partitions by topic id. A topic that was created again has a new id, and may have another number. */
    private final Map<Uuid, Integer> partitionCounts = new ConcurrentHashMap<>();

    /** Creates a lister that does not list yet. Closing the lister does not close the admin client. */
    public TopicLister(KafkaSettings settings, Admin admin) {
        this.admin = admin;
        this.interval = settings.topicListInterval();
    }

    /** Starts to pass lists of the topics to the readers. */
    public void start(List<InputReader> readers) {
        var _ = thread.scheduleWithFixedDelay(() -> update(readers), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void update(List<InputReader> readers) {
        var _ = list().whenComplete((ids, failure) -> {
            if (failure == null) {
                if (unreachable.compareAndSet(true, false)) {
                    LOG.info("Kafka answers again.");
                }
                readers.forEach(reader -> reader.onTopicsListed(ids));
            } else {
                String why = AuthFailureExplainer.explain(failure);
                boolean first = unreachable.compareAndSet(false, true);
                if (throttle.isDue(why, System.nanoTime()) || first) {
                    LOG.warn("Kafka does not answer. why={}", why);
                }
            }
        });
    }

    /**
     * Lists the topics, and returns their ids by name. When the stage completes, {@link #partitionCount} is
     * available for the partitioned topics among them.
     */
    private CompletionStage<Map<String, Uuid>> list() {
        return admin.listTopics().listings().toCompletionStage().thenCompose(listings -> {
            Map<String, Uuid> ids =
                    listings.stream().collect(Collectors.toMap(TopicListing::name, TopicListing::topicId));

            List<String> unknown = InputPartitionSelector.PARTITIONED_TOPICS.stream()
                    .filter(topic -> ids.containsKey(topic) && !partitionCounts.containsKey(ids.get(topic)))
                    .toList();
            return unknown.isEmpty() ? CompletableFuture.completedFuture(ids) : describe(unknown, ids);
        });
    }

    private CompletionStage<Map<String, Uuid>> describe(List<String> topics, Map<String, Uuid> ids) {
        return admin.describeTopics(topics).allTopicNames().toCompletionStage().thenApply(described -> {
            Map<String, Uuid> newest = new HashMap<>(ids);
            described.forEach((name, topic) -> {
                partitionCounts.put(topic.topicId(), topic.partitions().size());
                newest.put(name, topic.topicId());
            });
            return newest;
        });
    }

    int partitionCount(Uuid topic) {
        return Objects.requireNonNull(partitionCounts.get(topic));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
