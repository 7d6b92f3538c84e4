package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import java.util.List;

/** Computes the raw values that an objective compares. */
public interface ObjectiveCalculator {
    /** Returns the raw values of competing clusters, in the order of the clusters. */
    List<RawObjectiveValue> of(List<ClusterProfile> competitors, ScoredResourceDemand demand);

    /**
     * Whether the objective measures something that a running component consumes, such as energy. Such consumption
     * doubles while a moving component runs in two clusters.
     */
    default boolean isConsumed() {
        return !higherIsBetter();
    }

    /** Whether a greater value is better. */
    boolean higherIsBetter();

    /** Returns the ids of the metrics that the values depend on. */
    List<String> metrics();

    /** Returns the metrics that a cluster must have in order to get a value for this objective. */
    default List<String> needed(ClusterProfile cluster) {
        return metrics();
    }
}
