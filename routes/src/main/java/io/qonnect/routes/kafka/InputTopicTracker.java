package io.qonnect.routes.kafka;

import io.qonnect.kb.topic.Topics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Tracks which input topics exist. A topic is dropped only after it was missing from three topic lists in a row,
 * because a broker that has just started may not know all topics yet. A topic whose id has changed was deleted and
 * created again, and counts as new.
 */
final class InputTopicTracker {
    private static final int MISSED_OFTEN = 3;

    private final Map<String, Integer> missed = new HashMap<>();
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Set<String> added = new HashSet<>();
    private final Set<String> recreated = new HashSet<>();
    private final Set<TopicPartition> partitions = new HashSet<>();
    private final ToIntFunction<Uuid> partitionCount;
    private boolean changed;

    InputTopicTracker(ToIntFunction<Uuid> partitionCount) {
        this.partitionCount = partitionCount;
    }

    /** Updates the existing topics, with their ids by name. Returns the partitions to read from their start. */
    Set<TopicPartition> update(Map<String, Uuid> topics) {
        added.clear();
        recreated.clear();
        Set<TopicPartition> fresh = new HashSet<>();
        topics.forEach((name, id) -> {
            Set<TopicPartition> topicPartitions =
                    InputPartitionSelector.of(name, topic -> partitionCount.applyAsInt(id));
            if (topicPartitions.isEmpty()) {
                return;
            }
            Uuid before = ids.put(name, id);
            boolean known = missed.put(name, 0) != null;
            if (known && !id.equals(before)) {
                recreated.add(name);
                partitions.removeIf(partition -> partition.topic().equals(name));
            }
            if (!known || !id.equals(before)) {
                added.add(name);
                fresh.addAll(topicPartitions);
            }
        });
        boolean removed = removeMissed(topics.keySet());
        partitions.addAll(fresh);
        changed = removed || !fresh.isEmpty();
        return fresh;
    }

    private boolean removeMissed(Set<String> names) {
        Set<String> gone = new HashSet<>();
        missed.replaceAll((name, times) -> names.contains(name) ? 0 : times + 1);
        missed.forEach((name, times) -> {
            if (times >= MISSED_OFTEN) {
                gone.add(name);
            }
        });
        missed.keySet().removeAll(gone);
        ids.keySet().removeAll(gone);
        return partitions.removeIf(partition -> gone.contains(partition.topic()));
    }

    /** Returns the topics that were deleted and created again, as of the last update. */
    Set<String> recreated() {
        return Set.copyOf(recreated);
    }

    /** Whether the last update changed anything. */
    boolean changed() {
        return changed;
    }

    Set<TopicPartition> partitions() {
        return Set.copyOf(partitions);
    }

    /** Returns the clusters that have a command topic. */
    Set<String> clustersWithCommandTopic() {
        Set<String> clusters = new HashSet<>();
        missed.keySet().forEach(name -> Topics.clusterOfCommands(name).ifPresent(clusters::add));
        return clusters;
    }

    /** Returns the clusters whose command topic was added by the last update. */
    Set<String> clustersWithNewCommandTopic() {
        Set<String> clusters = new HashSet<>();
        added.forEach(name -> Topics.clusterOfCommands(name).ifPresent(clusters::add));
        return clusters;
    }
}
