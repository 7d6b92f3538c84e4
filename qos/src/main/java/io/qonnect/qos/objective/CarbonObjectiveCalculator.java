package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.List;
import java.util.Objects;

/**
 * Computes the carbon objective: emissions in gCO2eq/h, which are a node's power times the carbon intensity of its
 * electricity. If none of the compared clusters has both values, only the intensities are compared, in gCO2eq/kWh.
 *
 * <p>If only some clusters lack the power, {@link NodePowerEstimator} estimates it in two cases: the emissions are
 * computed for a component's resource request, or some cluster's intensity comes from the topic {@code readings}.
 * Otherwise, the value of a cluster without a power is Unknown (or Stale).
 */
final class CarbonObjectiveCalculator implements ObjectiveCalculator {

    private static final double WATTS = 1000;
    private static final String UNIT = "gCO2eq/h";

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, ScoredResourceDemand demand) {
        if (competitors.stream()
                .noneMatch(c -> CompositeValueBuilder.isUsable(c.fact(Metric.CARBON))
                        && CompositeValueBuilder.isUsable(c.fact(Metric.POWER)))) {
            return new MetricObjectiveCalculator(Metric.CARBON).of(competitors, demand);
        }
        boolean estimates = demand.isForComponent()
                || competitors.stream().anyMatch(c -> c.fact(Metric.CARBON).course() != null);
        NodePowerEstimator power = estimates ? new NodePowerEstimator(competitors) : null;
        return competitors.stream()
                .map(c -> power == null ? emission(c) : emission(c, power, demand.nodes(c)))
                .toList();
    }

    private static RawObjectiveValue emission(ClusterProfile cluster) {
        Fact intensity = cluster.fact(Metric.CARBON);
        Fact power = cluster.fact(Metric.POWER);
        return new CompositeValueBuilder()
                .add(Metric.CARBON.id(), intensity)
                .add(Metric.POWER.id(), power)
                .value(
                        valueOf -> valueOf.applyAsDouble(intensity) * valueOf.applyAsDouble(power) / WATTS,
                        UNIT,
                        0,
                        true);
    }

    private static RawObjectiveValue emission(ClusterProfile cluster, NodePowerEstimator power, double nodes) {
        Fact intensity = cluster.fact(Metric.CARBON);
        CompositeValueBuilder both = new CompositeValueBuilder().add(Metric.CARBON.id(), intensity);
        ObjectiveFormula kilowatts = power.kilowatts(cluster, both);
        double negligible = nodes
                * Metric.negligible(Metric.CARBON.id())
                * kilowatts.apply(fact -> Objects.requireNonNull(fact.value()));
        return both.value(
                valueOf -> nodes * kilowatts.apply(valueOf) * valueOf.applyAsDouble(intensity), UNIT, negligible, true);
    }

    @Override
    public boolean higherIsBetter() {
        return false;
    }

    @Override
    public List<String> metrics() {
        return List.of(Metric.CARBON.id(), Metric.POWER.id());
    }

    @Override
    public List<String> needed(ClusterProfile cluster) {
        return List.of(Metric.CARBON.id());
    }
}
