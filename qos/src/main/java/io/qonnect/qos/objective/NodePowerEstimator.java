package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.List;
import java.util.Objects;

/**
 * The node power of competing clusters, used to compute the cost and emissions of their electricity. A cluster that
 * reports no power is assumed to draw the median power per core of the other clusters. Without this estimate, a single
 * cluster with a power meter would make the values of all other clusters unknown.
 */
final class NodePowerEstimator {

    private static final double WATTS_PER_KILOWATT = 1000;

    private final double wattsPerMillicore;

    NodePowerEstimator(List<ClusterProfile> competitors) {
        double[] known = competitors.stream()
                .filter(cluster -> CompositeValueBuilder.isUsable(cluster.fact(Metric.POWER)))
                .mapToDouble(cluster ->
                        Objects.requireNonNull(cluster.fact(Metric.POWER).value())
                                / NodeUsageCalculator.cpuMillis(cluster))
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        wattsPerMillicore = known.length == 0 ? NodeCostRates.ASSUMED_WATTS_PER_CORE / 1000 : known[known.length / 2];
    }

    /**
     * Returns a formula for the kilowatts of one node. Adds the cluster's power value to {@code into}, or marks
     * {@code into} as estimated if the cluster has no usable power value.
     */
    ObjectiveFormula kilowatts(ClusterProfile cluster, CompositeValueBuilder into) {
        Fact power = cluster.fact(Metric.POWER);
        if (CompositeValueBuilder.isUsable(power)) {
            into.add(Metric.POWER.id(), power);
            return valueOf -> valueOf.applyAsDouble(power) / WATTS_PER_KILOWATT;
        }
        into.markEstimated();
        double watts = wattsPerMillicore * NodeUsageCalculator.cpuMillis(cluster);
        return valueOf -> watts / WATTS_PER_KILOWATT;
    }
}
