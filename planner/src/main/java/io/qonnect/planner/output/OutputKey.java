package io.qonnect.planner.output;

import io.qonnect.kb.name.ComponentKey;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a record that the leader writes, by key and topic. Ordered by component, then cluster.
 *
 * @param key the component, which is the record's key
 * @param cluster the cluster whose command topic holds the record; empty = the {@code placements} topic
 */
record OutputKey(ComponentKey key, String cluster) implements Comparable<OutputKey> {
    boolean isPlacement() {
        return cluster.isEmpty();
    }

    @Nullable
    String clusterOrNull() {
        return cluster.isEmpty() ? null : cluster;
    }

    @Override
    public int compareTo(OutputKey other) {
        int byKey = key.compareTo(other.key);
        return byKey != 0 ? byKey : cluster.compareTo(other.cluster);
    }
}
