package io.qonnect.routes.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.Uuid;

/** Lists the topics, and asks once for the number of partitions of each partitioned topic that the leader reads. */
final class TopicLister {
    private final Admin admin;
    private final Predicate<String> wanted;

    /** Numbers of partitions by topic id. A topic that was created again has a new id, and may have another number. */
    private final Map<Uuid, Integer> partitionCounts = new ConcurrentHashMap<>();

    TopicLister(Admin admin, Predicate<String> wanted) {
        this.admin = admin;
        this.wanted = wanted;
    }

    /**
     * Lists the wanted topics, and returns their ids by name. When the stage completes, {@link #partitionCount} is
     * available for the partitioned topics among them.
     */
    CompletionStage<Map<String, Uuid>> list() {
        return admin.listTopics().listings().toCompletionStage().thenCompose(listings -> {
            Map<String, Uuid> ids = listings.stream()
                    .filter(listing -> wanted.test(listing.name()))
                    .collect(Collectors.toMap(TopicListing::name, TopicListing::topicId));
            List<String> unknown = InputPartitions.PARTITIONED_TOPICS.stream()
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
}
