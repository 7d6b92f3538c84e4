package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.util.List;
import java.util.Objects;

/**
 * Values of the cost objective: the hourly price of a node plus the hourly price of its electricity. Either price may
 * be missing: owned nodes may have no node price, and rented nodes no electricity price.
 */
final class CostObjectiveCalculator implements ObjectiveCalculator {

    private final ObjectiveCalculator nodePrices = new MetricObjectiveCalculator(Metric.COST);

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, ScoredResourceDemand demand) {
        if (competitors.stream().noneMatch(CostObjectiveCalculator::paysForElectricity)) {
            return nodePrices.of(competitors, demand);
        }
        NodePowerEstimator power = new NodePowerEstimator(competitors);
        return RawObjectiveValue.inOneUnit(competitors.stream()
                .map(cluster -> paysForElectricity(cluster)
                        ? withElectricity(cluster, power, demand.nodes(cluster))
                        : nodePrices.of(List.of(cluster), demand).get(0))
                .toList());
    }

    private static boolean paysForElectricity(ClusterProfile cluster) {
        return cluster.fact(Metric.ENERGY_PRICE).value() != null;
    }

    private static RawObjectiveValue withElectricity(ClusterProfile cluster, NodePowerEstimator power, double nodes) {
        Fact price = cluster.fact(Metric.ENERGY_PRICE);
        Fact node = cluster.fact(Metric.COST);
        String unit = PriceUnitParser.currency(price.unit()) + "/h";
        boolean hasNodePrice = node.value() != null;
        if (hasNodePrice && !node.unit().equals(unit)) {
            return RawObjectiveValue.UNKNOWN;
        }
        CompositeValueBuilder all = new CompositeValueBuilder().add(Metric.ENERGY_PRICE.id(), price);
        if (hasNodePrice) {
            all.add(Metric.COST.id(), node);
        }
        ObjectiveFormula kilowatts = power.kilowatts(cluster, all);
        double negligible = nodes
                * Metric.negligible(Metric.ENERGY_PRICE.id())
                * kilowatts.apply(fact -> Objects.requireNonNull(fact.value()));
        return all.value(
                valueOf -> nodes
                        * ((hasNodePrice ? valueOf.applyAsDouble(node) : 0)
                                + kilowatts.apply(valueOf) * valueOf.applyAsDouble(price)),
                unit,
                negligible,
                true);
    }

    @Override
    public boolean higherIsBetter() {
        return false;
    }

    @Override
    public List<String> metrics() {
        return List.of(Metric.COST.id(), Metric.ENERGY_PRICE.id(), Metric.POWER.id());
    }

    @Override
    public List<String> needed(ClusterProfile cluster) {
        return List.of((paysForElectricity(cluster) ? Metric.ENERGY_PRICE : Metric.COST).id());
    }
}
