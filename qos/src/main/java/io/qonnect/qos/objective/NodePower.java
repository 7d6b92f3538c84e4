package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.List;
import java.util.Objects;

/**
 * The power of the nodes of competing clusters, for what their electricity costs and emits. A cluster that does not say its
 * power is taken to draw as much per core as the median of the others, so that one meter does not make all others unknown.
 */
final class NodePower {

    private static final double WATTS_PER_KILOWATT = 1000;

    private final double wattsPerMillicore;

    NodePower(List<ClusterProfile> competitors) {
        double[] known = competitors.stream()
                .filter(cluster -> Composite.counts(cluster.fact(Metric.POWER)))
                .mapToDouble(cluster ->
                        Objects.requireNonNull(cluster.fact(Metric.POWER).value()) / Usage.cpuMillis(cluster))
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        wattsPerMillicore = known.length == 0 ? Rates.ASSUMED_WATTS_PER_CORE / 1000 : known[known.length / 2];
    }

    /** Returns the kilowatts of one node, and notes in the composite where they come from. */
    Formula kilowatts(ClusterProfile cluster, Composite into) {
        Fact power = cluster.fact(Metric.POWER);
        if (Composite.counts(power)) {
            into.add(Metric.POWER.id(), power);
            return valueOf -> valueOf.applyAsDouble(power) / WATTS_PER_KILOWATT;
        }
        into.estimates();
        double watts = wattsPerMillicore * Usage.cpuMillis(cluster);
        return valueOf -> watts / WATTS_PER_KILOWATT;
    }
}
