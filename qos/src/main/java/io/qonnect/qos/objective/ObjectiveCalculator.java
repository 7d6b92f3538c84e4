package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.qos.charge.Demand;
import java.util.List;

/**
 * Computes the values by which clusters are compared for one optimisation goal (objective), such as the hourly price
 * for the goal {@code cost}.
 */
public interface ObjectiveCalculator {
    /** Returns the raw values of competing clusters, in the order of the clusters. */
    List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand demand);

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

    /**
     * Returns the ids of the metrics that this objective requires of a cluster. With {@code whenUnknown: Exclude}, the
     * cluster is rejected unless all of them have a fresh value.
     */
    default List<String> needed(ClusterProfile cluster) {
        return metrics();
    }
}
