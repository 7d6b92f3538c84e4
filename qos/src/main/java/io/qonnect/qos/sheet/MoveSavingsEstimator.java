package io.qonnect.qos.sheet;

import io.qonnect.kb.application.Objective;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.reading.ReadingSeries;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

/**
 * Determines whether moving now pays off, by dynamic programming backwards over the coming hours. A cluster's cost in
 * each period is the weighted sum of its values, each divided by the typical magnitude of its objective. The cost of a
 * move is what the component consumes in its old cluster while it runs in both. That cost is never negative, even at a negative price.
 * A move with data also costs its pause and its traffic; see {@link Charge}.
 */
final class MoveSavingsEstimator {

    private static final int MAX_PERIODS = 150;

    /** Savings below this size are rounding errors. */
    private static final double ROUNDING_TOLERANCE = 1e-9;

    /**
     * The cost of a move, and the time in which it must pay.
     *
     * @param twice for how long the component takes room in both clusters
     * @param pause for how long the component is stopped
     * @param stay for how long the component cannot move again
     * @param payback the time over which savings are summed. Beyond the forecast, each value is its mean in the forecast
     * @param traffic the price of the traffic from one cluster to another, in the unit of the objective {@code cost} times hours
     */
    record Charge(
            Duration twice,
            Duration pause,
            Duration stay,
            Duration payback,
            ToDoubleBiFunction<String, String> traffic) {
        /** Returns the charge for a component that takes no data along. */
        static Charge withoutData(Duration moveTime) {
            return new Charge(moveTime, Duration.ZERO, Duration.ZERO, ReadingSeries.HORIZON, (from, to) -> 0);
        }
    }

    private final List<ScoredCluster> clusters;
    private final int present;
    private final Charge charge;
    private final List<Instant> starts;

    /** The number of periods for which values are forecast. At most one more follows. */
    private final int forecast;

    /** The cost that one unit of money adds. */
    private double weightOfMoney;

    /** Cost per hour, by period and cluster. */
    private final double[][] hourlyCost;

    /** The cost of leaving a cluster apart from traffic, by period and cluster. */
    private final double[][] leavingCost;

    private MoveSavingsEstimator(List<ScoredCluster> clusters, ScoredCluster present, Instant now, Charge charge) {
        this.clusters = clusters;
        this.present = clusters.indexOf(present);
        this.charge = charge;
        TreeSet<Instant> changes = new TreeSet<>(List.of(now));
        clusters.stream()
                .flatMap(cluster -> cluster.parts().stream())
                .map(part -> part.raw().live())
                .filter(Objects::nonNull)
                .forEach(live -> changes.addAll(live.changes()));
        starts = new ArrayList<>(changes.subSet(now, now.plus(ReadingSeries.HORIZON)).stream()
                .limit(MAX_PERIODS)
                .toList());
        forecast = starts.size();
        if (charge.payback().compareTo(ReadingSeries.HORIZON) > 0) {
            starts.add(now.plus(ReadingSeries.HORIZON));
        }
        hourlyCost = new double[starts.size()][clusters.size()];
        leavingCost = new double[starts.size()][clusters.size()];
        for (int objective = 0; objective < present.parts().size(); objective++) {
            add(objective);
        }
    }

    /**
     * Returns, for each cluster, how much moving there now saves compared with staying for now; 0 = no saving. Both
     * alternatives assume the cheapest sequence of later moves.
     */
    static Map<String, Double> savings(
            List<ScoredCluster> clusters, ScoredCluster present, Instant now, Charge charge) {
        MoveSavingsEstimator estimator = new MoveSavingsEstimator(clusters, present, now, charge);
        double[] cost = estimator.costs(now.plus(charge.stay()));
        int from = estimator.present;
        Map<String, Double> savings = new HashMap<>();
        for (int c = 0; c < cost.length; c++) {
            double saving = cost[from] - cost[c] - estimator.leavingCost[0][from] - estimator.traffic(from, c);
            savings.put(clusters.get(c).cluster(), saving > ROUNDING_TOLERANCE ? saving : 0);
        }
        return savings;
    }

    /**
     * Returns, for each cluster, the cost of the best plan in which the component runs in that cluster during the first
     * period.
     */
    private double[] costs(Instant mayMoveAgain) {
        double[] cost = new double[clusters.size()];
        double[] traffic =
                IntStream.range(0, cost.length).mapToDouble(this::laterTraffic).toArray();
        for (int period = starts.size() - 1; period >= 0; period--) {
            boolean last = period == starts.size() - 1;
            double least = Arrays.stream(cost).min().orElse(0);
            for (int c = 0; c < cost.length; c++) {
                boolean stays = last || (c != present && starts.get(period + 1).isBefore(mayMoveAgain));
                double afterwards =
                        stays ? cost[c] : Math.min(cost[c], least + leavingCost[period + 1][c] + traffic[c]);
                cost[c] = hoursOf(period) * hourlyCost[period][c] + afterwards;
            }
        }
        return cost;
    }

    /** Returns the cost of the traffic of a move; infinite = it is not known. */
    private double traffic(int from, int to) {
        double money = from == to
                ? 0
                : charge.traffic()
                        .applyAsDouble(
                                clusters.get(from).cluster(), clusters.get(to).cluster());
        return Double.isNaN(money) ? Double.POSITIVE_INFINITY : weightOfMoney * money;
    }

    /**
     * Returns the cost of the traffic of a later move: back to the present cluster, or from there to the dearest
     * destination. A lower figure could make waiting look better for ever.
     */
    private double laterTraffic(int from) {
        return from != present
                ? traffic(from, present)
                : IntStream.range(0, clusters.size())
                        .mapToDouble(to -> traffic(from, to))
                        .max()
                        .orElse(0);
    }

    private double hoursOf(int period) {
        Instant end = period + 1 < starts.size()
                ? starts.get(period + 1)
                : starts.get(0).plus(charge.payback());
        return hours(Duration.between(starts.get(period), end));
    }

    private void add(int objective) {
        ObjectiveScore own = clusters.get(present).parts().get(objective);
        if (Double.isNaN(own.raw().comparable())) {
            return;
        }
        double[][] values = new double[starts.size()][clusters.size()];
        for (int c = 0; c < clusters.size(); c++) {
            RawObjectiveValue raw = clusters.get(c).parts().get(objective).raw();
            for (int period = 0; period < forecast; period++) {
                // a cluster without a value is assumed to have the same value as the current cluster
                values[period][c] = (Double.isNaN(raw.comparable()) ? own.raw() : raw).expectedAt(starts.get(period));
                if (forecast < starts.size()) {
                    values[forecast][c] += values[period][c] * hoursOf(period) / hours(ReadingSeries.HORIZON);
                }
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
        if (own.objective().equals(Objective.cost)) {
            weightOfMoney = factor;
        }
        for (int period = 0; period < starts.size(); period++) {
            for (int c = 0; c < clusters.size(); c++) {
                hourlyCost[period][c] += (own.model().higherIsBetter() ? -factor : factor) * values[period][c];
                double consumed = own.model().isConsumed() ? Math.max(0, values[period][c]) : 0;
                // during a pause, the component costs as much as ever and delivers nothing
                leavingCost[period][c] += factor
                        * (hours(charge.twice()) * consumed + hours(charge.pause()) * Math.abs(values[period][c]));
            }
        }
    }

    private static double hours(Duration duration) {
        return duration.toMillis() / 3_600_000.0;
    }
}
