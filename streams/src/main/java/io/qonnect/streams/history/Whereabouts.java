package io.qonnect.streams.history;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of a component.
 *
 * @param first the cluster in which it was first placed, which is its baseline
 * @param home the cluster in which it runs; during a move, the one that it leaves
 * @param movingSince when it got a second copy; null = it has no second one
 */
record Whereabouts(String first, String home, @Nullable Instant movingSince) {

    static Whereabouts placedIn(String cluster) {
        return new Whereabouts(cluster, cluster, null);
    }

    /** Follows the copies of a component, which has at least one. */
    Whereabouts with(Set<String> clusters, Instant at) {
        Instant since = movingSince == null ? at : movingSince;
        return new Whereabouts(
                first, clusters.contains(home) ? home : Collections.min(clusters), clusters.size() > 1 ? since : null);
    }
}
