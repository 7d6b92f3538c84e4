package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.util.List;

/** Values of the energy objective: the watts that a component is charged. A cluster that states no power has no value. */
final class EnergyObjectiveCalculator implements ObjectiveCalculator {
    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand asked) {
        ChargeCalculator charges = new ChargeCalculator(competitors);
        Demand demand = charges.forComparingPower(asked);
        return competitors.stream()
                .map(cluster -> CompositeValueBuilder.of(charges.watts(demand, cluster)))
                .toList();
    }

    @Override
    public boolean higherIsBetter() {
        return false;
    }

    @Override
    public List<String> metrics() {
        return ChargeCalculator.POWER_METRICS;
    }

    @Override
    public List<String> needed(ClusterProfile cluster) {
        return List.of((cluster.fact(Metric.POWER).value() == null
                                && cluster.fact(Metric.CORE_POWER).value() != null
                        ? Metric.CORE_POWER
                        : Metric.POWER)
                .id());
    }
}
