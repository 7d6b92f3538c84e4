package io.qonnect.streams.history;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stored location of a component.
 *
 * @param first the cluster in which the component was first placed, which is the baseline for savings
 * @param home the cluster in which the component runs; during a move, the cluster that it leaves
 * @param movingSince when the component got a second copy; null = there is no second copy
 */
record ComponentLocations(
        String first, String home, @Nullable Instant movingSince) {

    static ComponentLocations placedIn(String cluster) {
        return new ComponentLocations(cluster, cluster, null);
    }

    /** Returns the location updated to the clusters that now host the component. There must be at least one. */
    ComponentLocations with(Set<String> clusters, Instant at) {
        Instant since = movingSince == null ? at : movingSince;
        return new ComponentLocations(
                first, clusters.contains(home) ? home : Collections.min(clusters), clusters.size() > 1 ? since : null);
    }
}
