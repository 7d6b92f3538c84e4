package io.qonnect.routes.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * Tracks groups of partitions while they are read up to their end offsets. Each group is reported once, when all its
 * partitions have reached those offsets. Not thread safe.
 *
 * @param <G> type of a group
 */
final class CatchUpTracker<G> {
    private final Map<G, Set<TopicPartition>> open = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<TopicPartition, G> groups = new HashMap<>();
    private final Set<TopicPartition> requested = new HashSet<>();

    /**
     * Starts to track partitions, each as a member of the group that it is mapped to. Their end offsets must be
     * supplied later through {@link #end}.
     */
    void expect(Map<TopicPartition, G> partitions) {
        partitions.forEach((partition, group) -> {
            groups.put(partition, group);
            open.computeIfAbsent(group, g -> new HashSet<>()).add(partition);
        });
    }

    /** Sets the end offset of a partition. */
    void end(TopicPartition partition, long offset) {
        ends.put(partition, offset);
    }

    /**
     * Returns the partitions whose end offset must be requested now. A partition is not returned again unless it is
     * passed to {@link #requestAgain}.
     */
    Set<TopicPartition> takeUnrequested() {
        Set<TopicPartition> unrequested = new HashSet<>();
        open.values().forEach(unrequested::addAll);
        unrequested.removeAll(requested);
        requested.addAll(unrequested);
        return unrequested;
    }

    /** Marks partitions whose request for the end offset got no answer, so that the request is repeated. */
    void requestAgain(Collection<TopicPartition> partitions) {
        partitions.stream().filter(partition -> !ends.containsKey(partition)).forEach(requested::remove);
    }

    /** Returns the groups whose partitions have all reached their end offsets since the last call. */
    List<G> complete(ToLongFunction<TopicPartition> position) {
        List<G> complete = new ArrayList<>();
        ends.entrySet().removeIf(end -> {
            boolean reached = position.applyAsLong(end.getKey()) >= end.getValue();
            if (reached) {
                close(end.getKey(), complete);
            }
            return reached;
        });
        return complete;
    }

    /**
     * Whether the record at an offset belongs to the backlog that must be read to catch up, that is, lies before its
     * partition's end offset. Until that end offset is known, every record of a tracked partition counts as backlog.
     */
    boolean isAwaited(TopicPartition partition, long offset) {
        Long end = ends.get(partition);
        return groups.containsKey(partition) && (end == null || offset < end);
    }

    private void close(TopicPartition partition, List<G> complete) {
        requested.remove(partition);
        G group = groups.remove(partition);
        Set<TopicPartition> left = group == null ? null : open.get(group);
        if (group != null && left != null && left.remove(partition) && left.isEmpty()) {
            open.remove(group);
            complete.add(group);
        }
    }

    boolean isDone() {
        return open.isEmpty();
    }
}
