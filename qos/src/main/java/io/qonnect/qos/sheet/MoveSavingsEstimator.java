package io.qonnect.qos.sheet;

import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.reading.ReadingSeries;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Determines whether moving now pays off, by dynamic programming backwards over the coming hours. A cluster's cost in
 * each period is the weighted sum of its values, each divided by the typical magnitude of its objective. The cost of a
 * move is what the component consumes in its old cluster while it runs in both. That cost is never negative, even at a
 * negative price.
 */
final class MoveSavingsEstimator {

    private static final int MAX_PERIODS = 150;

    /** Savings below this size are rounding errors. */
    private static final double ROUNDING_TOLERANCE = 1e-9;

    private final List<Instant> starts;

    /** Cost per hour, by period and cluster. */
    private final double[][] hourlyCost;

    /** The part of the hourly cost that is incurred twice while a moving component runs in two clusters. */
    private final double[][] consumed;

    private MoveSavingsEstimator(List<ScoredCluster> clusters, ScoredCluster present, Instant now) {
        TreeSet<Instant> changes = new TreeSet<>(List.of(now));
        clusters.stream()
                .flatMap(cluster -> cluster.parts().stream())
                .map(part -> part.raw().live())
                .filter(Objects::nonNull)
                .forEach(live -> changes.addAll(live.changes()));
        starts = changes.subSet(now, now.plus(ReadingSeries.HORIZON)).stream()
                .limit(MAX_PERIODS)
                .toList();
        hourlyCost = new double[starts.size()][clusters.size()];
        consumed = new double[starts.size()][clusters.size()];
        for (int objective = 0; objective < present.parts().size(); objective++) {
            add(clusters, clusters.indexOf(present), objective);
        }
    }

    /**
     * Returns, for each cluster, how much moving there now saves compared with staying for now; 0 = no saving. Both
     * alternatives assume the cheapest sequence of later moves.
     */
    static Map<String, Double> savings(
            List<ScoredCluster> clusters, ScoredCluster present, Instant now, Duration moveTime) {
        MoveSavingsEstimator estimator = new MoveSavingsEstimator(clusters, present, now);
        double moveHours = hours(moveTime);
        double[] cost = estimator.costs(now.plus(ReadingSeries.HORIZON), moveHours);
        int currentIndex = clusters.indexOf(present);
        Map<String, Double> savings = new HashMap<>();
        for (int c = 0; c < cost.length; c++) {
            double saving = cost[currentIndex] - cost[c] - moveHours * estimator.consumed[0][currentIndex];
            savings.put(clusters.get(c).cluster(), saving > ROUNDING_TOLERANCE ? saving : 0);
        }
        return savings;
    }

    /**
     * Returns, for each cluster, the cost of the best plan in which the component runs in that cluster during the first
     * period.
     */
    private double[] costs(Instant end, double moveHours) {
        double[] cost = new double[hourlyCost[0].length];
        for (int period = starts.size() - 1; period >= 0; period--) {
            boolean last = period == starts.size() - 1;
            double length = hours(Duration.between(starts.get(period), last ? end : starts.get(period + 1)));
            double least = Arrays.stream(cost).min().orElse(0);
            for (int c = 0; c < cost.length; c++) {
                double afterwards = last ? 0 : Math.min(cost[c], least + moveHours * consumed[period + 1][c]);
                cost[c] = length * hourlyCost[period][c] + afterwards;
            }
        }
        return cost;
    }

    private void add(List<ScoredCluster> clusters, int present, int objective) {
        ObjectiveScore own = clusters.get(present).parts().get(objective);
        if (Double.isNaN(own.raw().comparable())) {
            return;
        }
        double[][] values = new double[starts.size()][clusters.size()];
        for (int c = 0; c < clusters.size(); c++) {
            RawObjectiveValue raw = clusters.get(c).parts().get(objective).raw();
            for (int period = 0; period < starts.size(); period++) {
                // a cluster without a value is assumed to have the same value as the current cluster
                values[period][c] = valueAt(Double.isNaN(raw.comparable()) ? own.raw() : raw, starts.get(period));
            }
        }
        double size = Math.max(
                own.raw().negligible(),
                Arrays.stream(values)
                        .mapToDouble(row -> Math.abs(row[present]))
                        .average()
                        .orElse(0));
        size = size > 0
                ? size
                : Arrays.stream(values)
                        .flatMapToDouble(Arrays::stream)
                        .map(Math::abs)
                        .max()
                        .orElse(0);
        double factor = size == 0 ? 0 : own.weight() / size;
        for (int period = 0; period < starts.size(); period++) {
            for (int c = 0; c < clusters.size(); c++) {
                hourlyCost[period][c] += (own.model().higherIsBetter() ? -factor : factor) * values[period][c];
                consumed[period][c] += own.model().isConsumed() ? factor * Math.max(0, values[period][c]) : 0;
            }
        }
    }

    private static double valueAt(RawObjectiveValue raw, Instant time) {
        RawObjectiveValue.LiveInputs live = raw.live();
        return live == null
                ? raw.comparable()
                : live.formula().apply(fact -> {
                    double value = Objects.requireNonNull(fact.value());
                    ValueTrend trend = fact.course();
                    return trend == null ? value : trend.valueAt(time, value);
                });
    }

    private static double hours(Duration duration) {
        return duration.toMillis() / 3_600_000.0;
    }
}
