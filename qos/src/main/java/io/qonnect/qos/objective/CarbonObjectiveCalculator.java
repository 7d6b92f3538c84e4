package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.util.List;
import java.util.stream.Stream;

/** Values of the carbon objective: the emissions that a component is charged, in gCO2eq/h. If none of the compared clusters states both an intensity and a power or PUE, only the intensities are compared, in gCO2eq/kWh.
 *
 * <p>If only some clusters lack the power, it is assumed in two cases: the emissions are computed for a component's request, or some cluster's intensity is a reading or an estimate. Otherwise, the value of a cluster without a power is Unknown (or Stale). */
final class CarbonObjectiveCalculator implements ObjectiveCalculator {

    private static final List<String> METRICS = Stream.concat(
                    Stream.of(Metric.CARBON.id()), ChargeCalculator.POWER_METRICS.stream())
            .toList();

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand asked) {
        ChargeCalculator charges = new ChargeCalculator(competitors);
        Demand demand = charges.forComparingPower(asked);
        boolean anyPower = competitors.stream()
                .anyMatch(cluster -> charges.intensity(cluster).isUsable() && charges.hasPower(demand, cluster));
        if (!anyPower
                && competitors.stream()
                        .noneMatch(cluster -> cluster.fact(Metric.PUE).isUsable())) {
            return competitors.stream()
                    .map(charges::intensity)
                    .map(MetricObjectiveCalculator.of(Metric.CARBON)::valueOf)
                    .toList();
        }
        boolean assumesPower = !demand.wholeNode()
                || !anyPower
                || competitors.stream()
                        .map(cluster -> cluster.fact(Metric.CARBON))
                        .anyMatch(carbon -> carbon.course() != null || carbon.isEstimate());
        return competitors.stream()
                .map(cluster ->
                        assumesPower ? charges.grams(demand, cluster) : charges.gramsOfStatedPower(demand, cluster))
                .map(CompositeValueBuilder::of)
                .toList();
    }

    @Override
    public boolean higherIsBetter() {
        return false;
    }

    @Override
    public List<String> metrics() {
        return METRICS;
    }

    @Override
    public List<String> needed(ClusterProfile cluster) {
        return List.of(Metric.CARBON.id());
    }
}
