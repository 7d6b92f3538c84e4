package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.List;
import java.util.Map;

/**
 * Values of an objective that compares a single metric. The power and price of a node are scaled by the share of the
 * node that is used.
 */
record MetricObjectiveCalculator(String metric, boolean higherIsBetter) implements ObjectiveCalculator {

    MetricObjectiveCalculator(Metric metric) {
        this(metric.id(), metric.higherIsBetter());
    }

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, ScoredResourceDemand demand) {
        return RawObjectiveValue.inOneUnit(
                competitors.stream().map(cluster -> valueFor(cluster, demand)).toList());
    }

    private RawObjectiveValue valueFor(ClusterProfile cluster, ScoredResourceDemand demand) {
        Fact fact = cluster.fact(metric);
        double nodes = metric.equals(Metric.POWER.id()) || metric.equals(Metric.COST.id()) ? demand.nodes(cluster) : 1;
        if (fact.value() == null) {
            return new RawObjectiveValue(
                    null, fact.unit(), fact.state(), fact.source(), fact.observedAt(), Map.of(), 0, null);
        }
        return new CompositeValueBuilder()
                .add(metric, fact)
                .value(
                        valueOf -> nodes * valueOf.applyAsDouble(fact),
                        fact.unit(),
                        nodes * Metric.negligible(metric),
                        false);
    }

    @Override
    public boolean isConsumed() {
        return !higherIsBetter && !metric.equals(Metric.LATENCY.id());
    }

    @Override
    public List<String> metrics() {
        return List.of(metric);
    }
}
