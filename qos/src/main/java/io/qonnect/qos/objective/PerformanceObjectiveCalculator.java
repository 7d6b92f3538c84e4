package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.charge.Formula;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the performance objective as the mean of four normalised metrics: the CPU, memory and storage of one node,
 * and the network bandwidth.
 *
 * <p>Each metric is normalised over the competing clusters as {@code (value - min) / (max - min)}, or to 1 if all
 * values are equal. When values are computed for a component's request instead of a whole node, {@code min} is 0, so
 * that small differences stay small: 7 and 8 CPUs give 0.875 and 1 instead of 0 and 1.
 *
 * <p>A metric for which no cluster has a usable value is left out. If a cluster lacks a metric that other clusters
 * have, its performance is Unknown (or Stale), so that the cluster cannot win with incomplete data.
 */
final class PerformanceObjectiveCalculator implements ObjectiveCalculator {
    private static final List<Metric> METRICS = List.of(Metric.CPU, Metric.MEMORY, Metric.STORAGE, Metric.BANDWIDTH);
    private static final double STEP = 1e9;

    @Override
    public List<RawObjectiveValue> of(List<ClusterProfile> competitors, Demand demand) {
        List<Scale> scales = METRICS.stream()
                .map(m -> Scale.of(m, competitors, !demand.wholeNode()))
                .filter(Scale::isKnown)
                .toList();
        List<RawObjectiveValue> values = new ArrayList<>(competitors.size());
        for (ClusterProfile cluster : competitors) {
            values.add(valueFor(cluster, scales));
        }
        return values;
    }

    private static RawObjectiveValue valueFor(ClusterProfile cluster, List<Scale> scales) {
        CompositeValueBuilder all = new CompositeValueBuilder();
        scales.forEach(scale -> all.add(scale.metric.id(), cluster.fact(scale.metric)));
        Formula mean = valueOf -> {
            double sum = 0;
            for (Scale scale : scales) {
                sum += scale.part(valueOf.applyAsDouble(cluster.fact(scale.metric)));
            }
            // rounded, so that equal machines stay equal whatever the order of additions
            return Math.rint(sum / scales.size() * STEP) / STEP;
        };
        return all.value(all.isComparable() ? mean : valueOf -> Double.NaN, "", 0, true);
    }

    @Override
    public boolean higherIsBetter() {
        return true;
    }

    @Override
    public List<String> metrics() {
        return METRICS.stream().map(Metric::id).toList();
    }

    @Override
    public List<String> needed(ClusterProfile cluster) {
        return List.of();
    }

    private record Scale(Metric metric, double min, double max) {
        static Scale of(Metric metric, List<ClusterProfile> competitors, boolean fromZero) {
            double min = Double.POSITIVE_INFINITY;
            double max = Double.NEGATIVE_INFINITY;
            for (ClusterProfile cluster : competitors) {
                Fact fact = cluster.fact(metric);
                Double value = fact.value();
                if (value != null && fact.isUsable()) {
                    min = Math.min(min, value);
                    max = Math.max(max, value);
                }
            }
            return new Scale(metric, fromZero ? Math.min(0, min) : min, max);
        }

        boolean isKnown() {
            return min <= max;
        }

        double part(double value) {
            return max == min ? 1 : (value - min) / (max - min);
        }
    }
}
