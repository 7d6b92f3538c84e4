package io.qonnect.client.backtest;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.planner.selection.ClusterAvailability;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.FailedPlacementAttempts;
import io.qonnect.planner.selection.RemainingCapacity;
import io.qonnect.planner.selection.SelectionResult;
import io.qonnect.qos.reading.ReadingSeries;
import io.qonnect.qos.score.ScoreCore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production scoring and placement rules in simulated time, for one component that may be in any zone. The
 * component has the default settings. Prices are known 12 hours ahead; the values of all other metrics are known only
 * when they occur.
 */
public final class BacktestPlacementSimulator {

    /** The application, as a user would write it. */
    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: backtest}
            spec:
              qos: {algorithm: Proportional, weights: {%s: 1}}
              components:
              - name: component
                manifests:
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: component}}
            """;

    private static final Resources NODE = new Resources(64_000, 1L << 38, 1L << 40, 100);
    private static final Map<String, Fact> NODE_SIZE = Map.of(
            Metric.CPU.id(),
            declared(Metric.CPU, NODE.cpuMillis()),
            Metric.MEMORY.id(),
            declared(Metric.MEMORY, NODE.memoryBytes()));

    /**
     * How long after the start of a time step the simulation chooses a cluster, so that a frequently measured value has
     * time to settle. Applies only to steps that are longer than this delay.
     */
    private static final Duration DELAY = Duration.ofMinutes(1);

    private final String metric;
    private final String unit;
    private final Duration moveTime;
    private final Application application;
    private final ScoreCore score = new ScoreCore();
    private final List<ReadingSeries> series = new ArrayList<>();

    private BacktestPlacementSimulator(String metric, String unit, Duration moveTime) {
        this.metric = metric;
        this.unit = unit;
        this.moveTime = moveTime;
        if (Objective.named(metric).filter(Objective::isMetric).isEmpty()) {
            throw new IllegalArgumentException(
                    "The metric is \"" + metric + "\"; it must be an id such as energy.price.");
        }
        application = ApplicationReader.read(APPLICATION.formatted(metric).getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        score.putWish(application.wish(1));
    }

    /**
     * Simulates the placements, and returns for each of the {@code times} the index of the zone that runs the
     * component.
     *
     * @param moveTime how long a move between zones takes
     * @param times at least two, in even steps
     * @param values by time and zone, in the given unit
     * @throws IllegalArgumentException when the metric cannot have a value, with a sentence for the user
     */
    public static int[] run(
            String metric, String unit, Duration moveTime, List<String> zones, List<Instant> times, double[][] values) {
        BacktestPlacementSimulator replay = new BacktestPlacementSimulator(metric, unit, moveTime);
        Duration step = Duration.between(times.get(0), times.get(1));
        boolean calendar = Metric.byId(metric).filter(Metric::isMoney).isPresent();
        Duration cooldown = Duration.ofSeconds(replay.application.spec().cooldownSeconds());
        int[] plan = new int[times.size()];
        int published = 0;
        Instant moved = times.get(0);
        for (int t = 0; t < plan.length; t++) {
            Instant now = times.get(t);
            while (published < plan.length
                    && (published <= t
                            || (calendar && times.get(published).isBefore(now.plus(ReadingSeries.HORIZON))))) {
                for (int zone = 0; zone < zones.size(); zone++) {
                    replay.publish(zone, times.get(published), step, values[published][zone], !calendar, now);
                }
                published++;
            }
            if (t > 0 && now.isBefore(moved.plus(cooldown))) {
                plan[t] = plan[t - 1];
            } else {
                plan[t] = replay.choose(
                        t == 0 ? null : cluster(plan[t - 1]), step.compareTo(DELAY) > 0 ? now.plus(DELAY) : now);
                moved = t > 0 && plan[t] != plan[t - 1] ? now : moved;
            }
        }
        return plan;
    }

    private void publish(int zone, Instant from, Duration step, double value, boolean measured, Instant now) {
        ParsedQuantity<Amount> parsed = LenientMetricValueParser.parse(metric, new Amount(value, unit).text());
        Amount amount = parsed.value()
                .orElseThrow(() -> new IllegalArgumentException("The value at " + from + " " + parsed.problem() + "."));
        Reading reading = new Reading(
                ReadingSubject.cluster(cluster(zone)),
                metric,
                amount.unit(),
                "file",
                List.of(new Reading.Interval(from, from.plus(step), amount.value())),
                measured,
                null);
        if (zone == series.size()) {
            series.add(new ReadingSeries(reading));
        }
        series.get(zone).add(reading, now);
    }

    /**
     * Returns the index of the zone that the rules choose.
     *
     * @param present the current cluster; null = the component is placed for the first time
     */
    private int choose(@Nullable String present, Instant now) {
        ApplicationSpec spec = application.spec();
        ComponentSpec component = spec.components().get(0);
        List<ClusterProfile> profiles = IntStream.range(0, series.size())
                .mapToObj(zone -> profile(zone, now))
                .toList();
        score.advance(now);
        profiles.forEach(profile -> score.loadProfile(profile, Set.of()));
        score.place(
                application.key().component(component.name()), present == null ? Set.of() : Set.of(present), moveTime);
        ScoreSheet sheet = score.sheetOf(application.key());
        ClusterSelector selector = new ClusterSelector(
                component,
                sheet.components().get(0),
                new RemainingCapacity(new UnlimitedClusters()),
                new FailedPlacementAttempts(Map.of(), Set.of()),
                spec.minImprovementPercent());
        SelectionResult pick = present == null
                ? selector.place(false)
                : selector.keep(new CurrentPlacement(
                        present, component.totalRequest(), component.replicas(), true, false, null));
        return profiles.stream().map(ClusterProfile::cluster).toList().indexOf(pick.cluster());
    }

    private ClusterProfile profile(int zone, Instant now) {
        Map<String, Fact> facts = new HashMap<>(NODE_SIZE);
        facts.put(metric, series.get(zone).fact(now));
        return new ClusterProfile(
                cluster(zone),
                true,
                Tier.cloud,
                null,
                null,
                Map.of(),
                false,
                true,
                null,
                facts,
                new Capacity(1, NODE, Resources.ZERO, NODE),
                "",
                0);
    }

    /**
     * Returns the name of the cluster in a zone. The zone's own name is not used, because it may not be a valid cluster
     * name.
     */
    private static String cluster(int zone) {
        return "zone-" + zone;
    }

    private static Fact declared(Metric metric, long value) {
        return new Fact((double) value, metric.unit(), FactState.Fresh, "declared", null, null);
    }

    /** Clusters that always have room. */
    private static final class UnlimitedClusters implements ClusterAvailability {

        @Override
        public @Nullable ExclusionReason closed(String cluster) {
            return null;
        }

        @Override
        public @Nullable ExclusionReason missingRequirement(String cluster, ComponentSpec component) {
            return null;
        }

        @Override
        public FreeCapacity free(String cluster, String component) {
            return new FreeCapacity(NODE, NODE, 1);
        }
    }
}
