package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.Demand;
import java.util.List;

/** Values of an objective that compares a single metric. */
record MetricObjectiveCalculator(String metric, boolean higherIsBetter) implements ObjectiveCalculator {

    static MetricObjectiveCalculator of(Metric metric) {
        return new MetricObjectiveCalculator(metric.id(), metric.higherIsBetter());
    }

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand demand) {
        return RawObjectiveValue.inOneUnit(competitors.stream()
                .map(cluster -> valueOf(cluster.fact(metric)))
                .toList());
    }

    RawObjectiveValue valueOf(Fact fact) {
        return fact.value() == null
                ? RawObjectiveValue.missing(metric, fact)
                : new CompositeValueBuilder()
                        .add(metric, fact)
                        .value(valueOf -> valueOf.applyAsDouble(fact), fact.unit(), Metric.negligible(metric), false);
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
