package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.util.List;
import java.util.stream.Stream;

/** Values of the cost objective: the money that a component is charged per hour. */
final class CostObjectiveCalculator implements ObjectiveCalculator {
    private static final List<String> METRICS = Stream.concat(
                    ChargeCalculator.PRICE_METRICS.stream(), ChargeCalculator.POWER_METRICS.stream())
            .toList();

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand demand) {
        ChargeCalculator charges = new ChargeCalculator(competitors);
        return RawObjectiveValue.inOneUnit(competitors.stream()
                .map(cluster -> CompositeValueBuilder.of(charges.money(demand, cluster)))
                .toList());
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
        if (ChargeCalculator.paysForElectricity(cluster)) {
            return List.of(Metric.ENERGY_PRICE.id());
        }
        return List.of((cluster.fact(Metric.COST).value() == null
                                && cluster.fact(Metric.CORE_COST).value() != null
                        ? Metric.CORE_COST
                        : Metric.COST)
                .id());
    }
}
