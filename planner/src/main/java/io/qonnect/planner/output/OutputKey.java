package io.qonnect.planner.output;

import io.qonnect.kb.name.ComponentKey;
import org.jspecify.annotations.Nullable;

/**
 * A key of an output topic, ordered by component, then cluster.
 *
 * @param key component
 * @param cluster cluster of the command topic; empty = {@code placements}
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
