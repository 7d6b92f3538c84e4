package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.Collection;

/**
 * Decides whose carbon intensities may be compared. Life-cycle and direct values are both averages of a grid, and order
 * most grids alike, so they are compared. A marginal value often orders grids the other way, so it is never compared
 * with an average: the side with more clusters counts, and the values of the other side are unknown. Estimates are not
 * counted, and a tie goes to the averages. A value that states no kind is compared with any other.
 */
public final class CarbonKindRule {
    private final boolean marginalCounts;

    public CarbonKindRule(Collection<ClusterProfile> candidates) {
        int marginalLead = 0;
        for (ClusterProfile cluster : candidates) {
            Fact intensity = cluster.fact(Metric.CARBON);
            if (intensity.isUsable() && !intensity.isEstimate()) {
                marginalLead += CarbonKind.of(cluster)
                        .map(kind -> kind == CarbonKind.Marginal ? 1 : -1)
                        .orElse(0);
            }
        }
        this.marginalCounts = marginalLead > 0;
    }

    /** Returns the intensity by which one of the candidates is charged, with its kind; Unknown if it is not compared. */
    public Fact intensity(ClusterProfile cluster) {
        Fact intensity = cluster.fact(Metric.CARBON);
        CarbonKind kind = CarbonKind.of(cluster).orElse(null);
        if (kind == null || intensity.value() == null) {
            return intensity;
        }
        if ((kind == CarbonKind.Marginal) == marginalCounts) {
            return intensity.withKind(kind);
        }
        return Fact.unknown(
                intensity.unit(),
                intensity.source(),
                marginalCounts
                        ? "its " + kind.id()
                                + " value is an average, which is not compared with the marginal values of other clusters"
                        : "its marginal value is not compared with the averages of other clusters");
    }
}
