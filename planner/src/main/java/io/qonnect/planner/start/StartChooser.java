package io.qonnect.planner.start;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.gain.RelativeGainCalculator;
import io.qonnect.qos.objective.AmountFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster and the start of a run. The lead and {@code backtest} both ask this class.
 *
 * <p>Values and room change in steps, so the best run begins or ends at a step, or at an end of the allowed time. Only those starts are compared.
 */
public final class StartChooser {
    /** The gain in per cent below which a waiting run keeps its plan, so that a wavering forecast causes no decisions. */
    private static final double MIN_CHANGE = 0.5;

    private static final double COST_PRECISION = 1e9;

    private final RunForecast forecast;
    private final Map<String, RoomCalendar> rooms;
    private final Duration takes;
    private final Instant now;

    private record Option(RunForecast.Cluster cluster, Instant start, Map<Objective, Double> values, long cost) {}

    /** Creates a chooser among those clusters of the forecast that {@code rooms} names. */
    public StartChooser(RunForecast forecast, Map<String, RoomCalendar> rooms, Duration takes, Instant now) {
        this.forecast = forecast;
        this.rooms = rooms;
        this.takes = takes;
        this.now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * Returns the best plan; empty = no cluster has room in time.
     *
     * @param latest the last start that keeps the deadline
     * @param minimum the gain for which a run begins to wait
     * @param present the plan by which the run waits; null = it has none
     */
    public Optional<JobRun.Plan> choose(Instant latest, MinimumGain minimum, JobRun.@Nullable Plan present) {
        List<Option> options = options(latest, present);
        Option soonest = firstWithRoom(
                        options, Comparator.comparing(Option::start).thenComparingLong(Option::cost))
                .orElse(null);
        if (soonest == null) {
            return Optional.empty();
        }
        Option best = firstWithRoom(
                        options, Comparator.comparingLong(Option::cost).thenComparing(Option::start))
                .orElseThrow();
        if (present == null) {
            return Optional.of(plan(
                    minimum.isReachedBy(gain(best.values, soonest.values)) ? best : soonest,
                    baseline(soonest.cluster)));
        }
        Option chosen = options.stream()
                .filter(option -> continues(option, present) && hasRoom(option))
                .filter(option -> option.cost < soonest.cost || option.start.equals(now))
                .filter(option -> gain(best.values, option.values) < MIN_CHANGE)
                .findFirst()
                .orElse(best);
        boolean unchanged = continues(chosen, present) && Math.abs(gain(chosen.values, present.values())) < MIN_CHANGE;
        return Optional.of(unchanged ? present : plan(chosen, present.baseline()));
    }

    private boolean continues(Option option, JobRun.Plan plan) {
        return option.cluster.name().equals(plan.cluster()) && option.start.equals(plan.start());
    }

    private Stream<RunForecast.Cluster> clusters() {
        return forecast.clusters().stream().filter(cluster -> rooms.containsKey(cluster.name()));
    }

    private RoomCalendar room(RunForecast.Cluster cluster) {
        return Objects.requireNonNull(rooms.get(cluster.name()));
    }

    private List<Option> options(Instant latest, JobRun.@Nullable Plan present) {
        return clusters()
                .flatMap(cluster -> Stream.concat(
                                Stream.of(now, latest, present == null ? now : present.start()),
                                Stream.concat(
                                                forecast.starts().stream().skip(1),
                                                room(cluster).changes())
                                        .flatMap(step -> Stream.of(step, step.minus(takes))))
                        .filter(start -> start.equals(now) || (start.isAfter(now) && !start.isAfter(latest)))
                        .distinct()
                        .map(start -> option(cluster, start)))
                .toList();
    }

    private Option option(RunForecast.Cluster cluster, Instant start) {
        Map<Objective, Double> values = forecast.means(cluster, start, takes);
        double cost = forecast.measures().stream()
                .mapToDouble(
                        measure -> measure.weight() * values.getOrDefault(measure.objective(), 0.0) / measure.size())
                .sum();
        return new Option(cluster, start, values, Math.round(cost * COST_PRECISION));
    }

    private Optional<Option> firstWithRoom(List<Option> options, Comparator<Option> order) {
        return options.stream().sorted(order).filter(this::hasRoom).findFirst();
    }

    private boolean hasRoom(Option option) {
        return room(option.cluster).hasRoom(option.start, option.start.plus(takes));
    }

    /** Returns the gain in per cent, as {@link RelativeGainCalculator} defines it for moves. */
    private double gain(Map<Objective, Double> offer, Map<Objective, Double> reference) {
        return 100
                * forecast.measures().stream()
                        .mapToDouble(measure -> {
                            double value = offer.getOrDefault(measure.objective(), 0.0);
                            return measure.weight()
                                    * RelativeGainCalculator.share(
                                            reference.getOrDefault(measure.objective(), value),
                                            value,
                                            measure.negligible());
                        })
                        .sum();
    }

    private JobRun.Baseline baseline(RunForecast.Cluster cluster) {
        Map<Objective, Double> values = forecast.means(cluster, now, takes);
        Map<Objective, Double> average = clusters()
                .flatMap(other -> forecast.means(other, now, takes).entrySet().stream())
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.averagingDouble(Map.Entry::getValue)));
        return new JobRun.Baseline(cluster.name(), now, values, rounded(gain(values, average)), cluster.perHour());
    }

    private JobRun.Plan plan(Option option, JobRun.Baseline baseline) {
        double saved = rounded(gain(option.values, baseline.values()));
        String waiting = saved > 0
                ? "Waiting saves " + AmountFormatter.percent(saved) + ": " + comparison(option, baseline)
                        + " at once in " + baseline.cluster() + "."
                : option.start.isAfter(now) ? "No earlier start with room is better." : "No later start gains enough.";
        String choosing = baseline.savedByChoosing() > 0
                ? " Choosing the cluster saves " + AmountFormatter.percent(baseline.savedByChoosing())
                        + " against the average one."
                : "";
        return new JobRun.Plan(option.cluster.name(), option.start, option.values, saved, waiting + choosing, baseline);
    }

    private String comparison(Option option, JobRun.Baseline baseline) {
        return forecast.measures().stream()
                .filter(measure -> baseline.values().containsKey(measure.objective()))
                .map(measure -> measure.objective() + " " + amount(option.values, measure) + " against "
                        + amount(baseline.values(), measure))
                .collect(Collectors.joining(", "));
    }

    private static String amount(Map<Objective, Double> values, RunForecast.Measure measure) {
        return AmountFormatter.brief(values.getOrDefault(measure.objective(), 0.0), measure.unit());
    }

    private static double rounded(double percent) {
        return Math.round(percent * 10) / 10.0;
    }
}
