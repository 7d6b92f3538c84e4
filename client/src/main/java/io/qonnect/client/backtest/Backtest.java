package io.qonnect.client.backtest;

import io.qonnect.client.RequestFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Replays past prices or carbon intensities to show what moving a component between zones, such as electricity price
 * areas, would have saved. The result is compared with staying in the best single zone, and with the best possible
 * sequence of moves.
 */
public final class Backtest {
    private final MetricSeries series;
    private final ZoneScheduleCostCalculator costs;
    private final int[] plan;
    private final int[] bestFixed;
    private final Result result;

    /**
     * The figures of a backtest. All means are in the unit of the series and include the cost of moves.
     *
     * @param mean what the component paid on average under the placement rules
     * @param moves how often the rules moved the component
     * @param bestFixed the mean for staying in the zone that was best over the whole time
     * @param optimum the mean of the best possible plan, which knows the whole series in advance
     * @param shareOfSaving the saving of the rules divided by the saving of the optimum, both measured against
     *     {@code bestFixed}; negative = a loss, null = no plan beats the best fixed zone
     */
    public record Result(
            String metric,
            String unit,
            Instant from,
            Instant until,
            long stepSeconds,
            long moveSeconds,
            double mean,
            int moves,
            double bestFixed,
            String bestFixedZone,
            double optimum,
            int optimumMoves,
            @Nullable Double shareOfSaving,
            List<Zone> zones) {}

    /**
     * A zone of the series.
     *
     * @param mean the mean of its values
     * @param shareOfTime the part of the time for which the rules kept the component there
     */
    public record Zone(String name, double mean, double shareOfTime) {}

    /**
     * Runs the production placement rules over a time series.
     *
     * @throws RequestFailed when the metric cannot have one of the values, such as a negative carbon intensity
     */
    public static Backtest run(String metric, String unit, Duration moveTime, MetricSeries series) {
        List<Instant> times =
                IntStream.range(0, series.steps()).mapToObj(series::time).toList();
        int[] plan;
        try {
            plan = BacktestPlacementSimulator.run(metric, unit, moveTime, series.zones(), times, series.values());
        } catch (IllegalArgumentException refused) {
            throw RequestFailed.refused(String.valueOf(refused.getMessage()));
        }
        return new Backtest(metric, unit, moveTime, series, plan);
    }

    Backtest(String metric, String unit, Duration moveTime, MetricSeries series, int[] plan) {
        this.series = series;
        this.plan = plan;
        this.costs = new ZoneScheduleCostCalculator(series, moveTime);
        this.bestFixed = costs.fixed(costs.bestFixedZone());
        int[] optimum = costs.optimum();
        double possible = costs.mean(bestFixed) - costs.mean(optimum);
        this.result = new Result(
                metric,
                unit,
                series.time(0),
                series.time(series.steps()),
                series.step().toSeconds(),
                moveTime.toSeconds(),
                costs.mean(plan),
                ZoneScheduleCostCalculator.moves(plan),
                costs.mean(bestFixed),
                series.zones().get(bestFixed[0]),
                costs.mean(optimum),
                ZoneScheduleCostCalculator.moves(optimum),
                possible > ZoneScheduleCostCalculator.ROUNDING
                        ? (costs.mean(bestFixed) - costs.mean(plan)) / possible
                        : null,
                IntStream.range(0, series.zones().size()).mapToObj(this::zone).toList());
    }

    private Zone zone(int zone) {
        double share = Arrays.stream(presence(zone)).average().orElse(0);
        return new Zone(series.zones().get(zone), costs.mean(costs.fixed(zone)), share);
    }

    public Result result() {
        return result;
    }

    /** Returns a value for each step: 1 if the component ran in the zone, else 0. */
    public double[] presence(int zone) {
        return Arrays.stream(plan).mapToDouble(place -> place == zone ? 1 : 0).toArray();
    }

    /**
     * Returns, for each time step, how much the simulated placements have saved up to that step, compared with staying
     * in the best single zone. For example, savings of 2, -1 and 3 give {@code [2, 1, 4]}.
     */
    public double[] savedSoFar() {
        double[] saved = new double[plan.length];
        Arrays.setAll(saved, step -> costs.cost(bestFixed, step) - costs.cost(plan, step));
        Arrays.parallelPrefix(saved, Double::sum);
        return saved;
    }
}
