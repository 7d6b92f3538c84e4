package io.qonnect.client.analysis.backtest;

import io.qonnect.client.RequestFailed;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
     * @param stepSeconds the length that most steps have
     * @param mean what the component paid on average under the placement rules, with the price of its traffic
     * @param moves how often the rules moved the component
     * @param bestFixed the mean for staying in the zone that was best over the whole time
     * @param optimum the mean of the best possible plan, which knows the whole series in advance
     * @param shareOfSaving the saving of the rules divided by the saving of the optimum, both measured against
     *     {@code bestFixed}; negative = a loss, null = no plan beats the best fixed zone
     * @param perYear null = no workload was given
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
            List<Zone> zones,
            @Nullable YearlyResult perYear) {}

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
    public static Backtest run(BacktestSettings settings, MetricSeries series) {
        return new Backtest(settings, series, charged -> BacktestPlacementSimulator.run(settings, charged));
    }

    /**
     * Compares a plan with the best fixed zone and the optimum.
     *
     * @param rules makes the plan from the series, in which traffic has raised the values away from the best fixed zone
     */
    Backtest(BacktestSettings settings, MetricSeries series, Function<MetricSeries, int[]> rules) {
        this.series = series;
        ZoneScheduleCostCalculator plain = new ZoneScheduleCostCalculator(series, settings.moveTime());
        int home = plain.bestFixedZone();
        Optional<WorkloadCharger> charger = Optional.ofNullable(settings.workload())
                .map(workload -> new WorkloadCharger(workload, settings.metric(), settings.unit()));
        MetricSeries charged =
                series.withSurcharge(charger.map(WorkloadCharger::surcharge).orElse(0.0), home);
        this.costs = new ZoneScheduleCostCalculator(charged, settings.moveTime());
        this.plan = rules.apply(charged);
        this.bestFixed = costs.fixed(home);
        int[] optimum = costs.optimum();
        double mean = costs.mean(plan);
        double fixed = costs.mean(bestFixed);
        double least = costs.mean(optimum);
        List<Zone> zones = IntStream.range(0, series.zones().size())
                .mapToObj(zone -> new Zone(
                        series.zones().get(zone), plain.mean(plain.fixed(zone)), plain.shareOfTime(plan, zone)))
                .toList();
        this.result = new Result(
                settings.metric(),
                settings.unit(),
                series.step(0).from(),
                series.step(series.steps() - 1).until(),
                series.usualStep().toSeconds(),
                settings.moveTime().toSeconds(),
                mean,
                ZoneScheduleCostCalculator.moves(plan),
                fixed,
                series.zones().get(home),
                least,
                ZoneScheduleCostCalculator.moves(optimum),
                fixed - least > ZoneScheduleCostCalculator.ROUNDING ? (fixed - mean) / (fixed - least) : null,
                zones,
                charger.map(yearly -> yearly.perYear(
                                mean,
                                fixed,
                                least,
                                zones.stream().map(Zone::mean).toList(),
                                1 - zones.get(home).shareOfTime()))
                        .orElse(null));
    }

    public Result result() {
        return result;
    }

    /** Returns, for times at equal distances, 1 if the component ran in the zone, else 0. */
    public double[] presence(int zone) {
        return series.evenlySpaced(
                Arrays.stream(plan).mapToDouble(place -> place == zone ? 1 : 0).toArray());
    }

    /**
     * Returns, for times at equal distances, how much the simulated placements have saved up to then, compared with staying in the best single zone. For example, savings of 2, -1 and 3 give {@code [2, 1, 4]}.
     */
    public double[] savedSoFar() {
        double[] saved = new double[plan.length];
        Arrays.setAll(saved, step -> costs.cost(bestFixed, step) - costs.cost(plan, step));
        Arrays.parallelPrefix(saved, Double::sum);
        return series.evenlySpaced(saved);
    }
}
