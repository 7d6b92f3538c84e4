package io.qonnect.qos.objective;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import java.util.List;
import java.util.Map;

/** Maps objectives to their values. Energy, cost and latency each compare one metric, the others combine several. */
public final class Objectives {
    private static final Map<Objective, ObjectiveValues> ALL = Map.of(
            Objective.energy, new MetricValues(Metric.POWER),
            Objective.cost, new MetricValues(Metric.COST),
            Objective.performance, new PerformanceValues(),
            Objective.carbon, new CarbonValues(),
            Objective.latency, new MetricValues(Metric.LATENCY));

    private Objectives() {}

    public static ObjectiveValues of(Objective objective) {
        return ALL.getOrDefault(objective, new NoValues());
    }

    /** Returns the objectives with a weight above 0, in their order. */
    public static List<Objective> weighted(QosSpec qos) {
        return qos.weights().entrySet().stream()
                .filter(e -> e.getValue() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Values of an objective that only a newer version knows: Unknown for every cluster. */
    private static final class NoValues implements ObjectiveValues {
        private static final RawValue UNKNOWN = new RawValue(null, "", FactState.Unknown, "none", null, Map.of());

        @Override
        public List<RawValue> of(List<ClusterProfile> competitors) {
            return competitors.stream().map(c -> UNKNOWN).toList();
        }

        @Override
        public boolean higherIsBetter() {
            return true;
        }

        @Override
        public List<Metric> metrics() {
            return List.of();
        }
    }
}
