package io.qonnect.client.analysis.backtest;

import io.qonnect.client.RequestFailed;
import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.start.RoomCalendar;
import io.qonnect.planner.start.StartChooser;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.score.ScoreCore;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replays a series to show what Jobs with a deadline would have saved by waiting. Jobs are published at all hours of the day, and always find room. */
public final class JobBacktest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int MAX_JOBS = 500;
    private static final Duration START_DEADLINE = Duration.ofNanos(
            LeadCoreSettings.defaults("backtest", "backtest").copies().startDeadline());

    private final RoomCalendar room = new RoomCalendar(FreeCapacity.NOTHING, List.of(), PodSet.NONE);

    private final Duration takes;
    private final Duration within;
    private final List<Instant> steps;

    /** The true values by cluster, in the order of the zones. */
    private final Map<String, List<Double>> values = new LinkedHashMap<>();

    /**
     * The figures of a backtest, in the unit of the series.
     *
     * @param averageZone Jobs that each stay in one zone, over all zones
     * @param anyZone Jobs for which the zone is chosen too
     */
    public record Result(
            String metric, String unit, int jobs, Means averageZone, Means anyZone, Map<String, Means> zones) {}

    /**
     * The mean value during the runs of some Jobs.
     *
     * @param optimum the mean for the best starts in hindsight
     * @param shareOfSaving what the rules save by waiting, divided by what the optimum saves; null = waiting saves nothing
     * @param usualStartHour the hour in UTC in which most Jobs started
     */
    public record Means(
            double atOnce,
            double rules,
            double optimum,
            @Nullable Double shareOfSaving,
            long waitSeconds,
            int usualStartHour) {}

    private static final class Job {
        final Instant published;
        final Set<String> clusters;
        JobRun.@Nullable Plan plan;
        String cluster = "";
        Instant start;

        Job(Instant published, Set<String> clusters) {
            this.published = published;
            this.clusters = clusters;
            start = published;
        }
    }

    private JobBacktest(MetricSeries series, Duration takes, Duration within) {
        this.takes = takes;
        this.within = within;
        steps = IntStream.range(0, series.steps())
                .mapToObj(step -> series.step(step).from())
                .toList();
        IntStream.range(0, series.zones().size())
                .forEach(zone -> values.put(
                        ZoneProfiles.cluster(zone),
                        IntStream.range(0, series.steps())
                                .mapToObj(step -> series.value(step, zone))
                                .toList()));
    }

    /**
     * Runs the production rules over a series.
     *
     * @param error the share by which each value that the rules see is wrong
     * @throws RequestFailed if the series is shorter than the deadline, or has a value that the metric cannot have
     */
    public static Result run(
            BacktestSettings settings, MetricSeries series, Duration takes, Duration within, double error) {
        JobBacktest test = new JobBacktest(series, takes, within);
        List<Instant> times = test.publishTimes(series.step(series.steps() - 1).until());
        List<Job> free =
                times.stream().map(time -> new Job(time, test.values.keySet())).toList();
        List<List<Job>> byZone = test.values.keySet().stream()
                .map(cluster -> times.stream()
                        .map(time -> new Job(time, Set.of(cluster)))
                        .toList())
                .toList();
        List<Job> fixed = byZone.stream().flatMap(List::stream).toList();
        test.simulate(
                settings,
                series.withErrors(error),
                Stream.concat(free.stream(), fixed.stream()).collect(Collectors.groupingBy(job -> job.published)));
        Map<String, Means> zones = new TreeMap<>();
        IntStream.range(0, byZone.size())
                .forEach(zone -> zones.put(series.zones().get(zone), test.means(byZone.get(zone))));
        return new Result(settings.metric(), settings.unit(), times.size(), test.means(fixed), test.means(free), zones);
    }

    /** Returns evenly spaced times. Their distance in hours shares no factor with 24, so that each hour of the day has its turn. */
    private List<Instant> publishTimes(Instant end) {
        Instant last = end.minus(within);
        if (last.isBefore(steps.get(0))) {
            throw RequestFailed.refused(
                    "The series is shorter than the deadline. Give a longer series, or a shorter --finish-by.");
        }
        long hours = LongStream.iterate(1 + Duration.between(steps.get(0), last).toHours() / MAX_JOBS, n -> n + 1)
                .filter(n -> n % 2 != 0 && n % 3 != 0)
                .findFirst()
                .orElseThrow();
        return Stream.iterate(steps.get(0), time -> !time.isAfter(last), time -> time.plus(Duration.ofHours(hours)))
                .toList();
    }

    private void simulate(BacktestSettings settings, MetricSeries seen, Map<Instant, List<Job>> unpublished) {
        Application plain = BacktestPlacementSimulator.application(settings);
        ComponentSpec component = plain.spec()
                .components()
                .get(0)
                .withRun(new RunSpec(null, within.toSeconds(), null, takes.toSeconds()));
        ScoreCore score = new ScoreCore();
        score.putWish(new Application(plain.key(), plain.spec().withComponents(List.of(component))).wish(1));
        ZoneFeed feed = new ZoneFeed(settings, seen);
        List<Job> waiting = new ArrayList<>();
        for (Instant hour = steps.get(0); !unpublished.isEmpty() || !waiting.isEmpty(); hour = hour.plus(HOUR)) {
            Instant now = hour;
            Optional.ofNullable(unpublished.remove(now)).ifPresent(waiting::addAll);
            feed.advance(now, within);
            score.advance(now);
            feed.profiles(now).forEach(profile -> score.loadProfile(profile, Set.of()));
            ComponentScores scores = score.sheetOf(plain.key()).components().get(0);
            waiting.forEach(job -> plan(job, scores, MinimumGain.of(plain.spec()), now));
            waiting.removeIf(job -> !job.start.isAfter(now.plus(HOUR)));
        }
    }

    private void plan(Job job, ComponentScores scores, MinimumGain minimum, Instant now) {
        Map<String, RoomCalendar> rooms =
                job.clusters.stream().collect(Collectors.toMap(cluster -> cluster, cluster -> room));
        JobRun.Plan plan = Optional.ofNullable(scores.forecast())
                .flatMap(forecast -> new StartChooser(forecast, rooms, takes, now)
                        .choose(lastStart(job).minus(START_DEADLINE), minimum, job.plan))
                .orElse(null);
        job.plan = plan;
        job.start = plan == null ? now : plan.start();
        job.cluster = plan != null
                ? plan.cluster()
                : scores.candidates().stream()
                        .map(CandidateCluster::cluster)
                        .filter(job.clusters::contains)
                        .findFirst()
                        .orElse(job.clusters.iterator().next());
    }

    private Instant lastStart(Job job) {
        return job.published.plus(within).minus(takes);
    }

    private Means means(List<Job> jobs) {
        double atOnce = average(jobs, job -> best(job.clusters, job.published));
        double rules = average(jobs, job -> best(Set.of(job.cluster), job.start));
        double optimum = average(jobs, this::optimum);
        Map<Integer, Long> starts = jobs.stream()
                .collect(Collectors.groupingBy(
                        job -> job.start.atOffset(ZoneOffset.UTC).getHour(), TreeMap::new, Collectors.counting()));
        return new Means(
                atOnce,
                rules,
                optimum,
                atOnce - optimum > ZoneScheduleCostCalculator.ROUNDING ? (atOnce - rules) / (atOnce - optimum) : null,
                Math.round(average(jobs, job ->
                        (double) Duration.between(job.published, job.start).toSeconds())),
                Collections.max(starts.entrySet(), Map.Entry.comparingByValue()).getKey());
    }

    private static double average(List<Job> jobs, ToDoubleFunction<Job> value) {
        return jobs.stream().mapToDouble(value).average().orElseThrow();
    }

    private double optimum(Job job) {
        int next = Math.abs(Collections.binarySearch(steps, job.published) + 1);
        Stream<Instant> changes =
                steps.subList(next, steps.size()).stream().takeWhile(job.published.plus(within)::isAfter);
        return Stream.concat(
                        Stream.of(job.published, lastStart(job)),
                        changes.flatMap(step -> Stream.of(step, step.minus(takes))))
                .filter(start -> !start.isBefore(job.published) && !start.isAfter(lastStart(job)))
                .mapToDouble(start -> best(job.clusters, start))
                .min()
                .orElseThrow();
    }

    private double best(Set<String> clusters, Instant start) {
        return clusters.stream()
                .mapToDouble(
                        cluster -> RunForecast.mean(steps, Objects.requireNonNull(values.get(cluster)), start, takes))
                .min()
                .orElseThrow();
    }
}
