package io.qonnect.qos.objective;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.Demand;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps each objective to the {@code ObjectiveCalculator} that computes its raw values. Latency and objectives
 * named by a metric id each compare one metric; the other objectives combine several metrics.
 */
public final class ObjectiveCalculators {
    private static final Map<Objective, ObjectiveCalculator> ALL = Map.of(
            Objective.energy, new EnergyObjectiveCalculator(),
            Objective.cost, new CostObjectiveCalculator(),
            Objective.performance, new PerformanceObjectiveCalculator(),
            Objective.carbon, new CarbonObjectiveCalculator(),
            Objective.latency, MetricObjectiveCalculator.of(Metric.LATENCY));

    private ObjectiveCalculators() {}

    public static ObjectiveCalculator of(Objective objective, QosSpec qos) {
        if (objective.isMetric()) {
            return new MetricObjectiveCalculator(
                    objective.name(),
                    Metric.byId(objective.name())
                            .map(Metric::higherIsBetter)
                            .orElseGet(() -> qos.moreIsBetter().contains(objective.name())));
        }
        return ALL.getOrDefault(objective, new UnknownObjectiveCalculator());
    }

    /** Whether a greater value is better; empty for a custom metric, whose direction is not known here. */
    public static Optional<Boolean> higherIsBetter(Objective objective) {
        return objective.isMetric()
                ? Metric.byId(objective.name()).map(Metric::higherIsBetter)
                : Optional.ofNullable(ALL.get(objective)).map(ObjectiveCalculator::higherIsBetter);
    }

    /** Returns the objectives with a weight above 0, in their order. */
    public static List<Objective> weighted(QosSpec qos) {
        return qos.weights().entrySet().stream()
                .filter(e -> e.getValue() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Calculator for an objective that was added in a newer release of QONNECT. It returns Unknown for every cluster,
     * so the objective does not affect the ranking.
     */
    private static final class UnknownObjectiveCalculator implements ObjectiveCalculator {
        @Override
        public List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand demand) {
            return competitors.stream().map(c -> RawObjectiveValue.UNKNOWN).toList();
        }

        @Override
        public boolean higherIsBetter() {
            return true;
        }

        @Override
        public List<String> metrics() {
            return List.of();
        }
    }
}
