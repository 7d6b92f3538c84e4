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
 * @param movingSince since when the component has been in more than one cluster; null = it is in only one
 */
record ComponentLocations(
        String first, String home, @Nullable Instant movingSince) {

    static ComponentLocations placedIn(String cluster) {
        return new ComponentLocations(cluster, cluster, null);
    }

    /**
     * Returns the location after a change of the clusters that host the component. {@code home} changes only once the
     * component has left that cluster, which ends a move.
     *
     * @param clusters the clusters that host the component now; must not be empty
     * @param at time of the change
     */
    ComponentLocations with(Set<String> clusters, Instant at) {
        Instant since = movingSince == null ? at : movingSince;
        return new ComponentLocations(
                first, clusters.contains(home) ? home : Collections.min(clusters), clusters.size() > 1 ? since : null);
    }
}
