package io.qonnect.client.analysis.backtest;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.NodeReport;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production scoring and placement rules in simulated time, for one component that may be in any zone. The
 * component has the default settings. Announced values are known 12 hours ahead, and others only when they occur.
 */
final class BacktestPlacementSimulator {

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

    /**
     * How long after the start of a time step the simulation chooses a cluster, so that a frequently measured value has
     * time to settle. Applies only to steps that are longer than this delay.
     */
    private static final Duration DELAY = Duration.ofMinutes(1);

    private final BacktestSettings settings;
    private final MetricSeries values;
    private final Application application;
    private final ScoreCore score = new ScoreCore();
    private final ZoneFeed feed;

    private BacktestPlacementSimulator(BacktestSettings settings, MetricSeries values) {
        this.settings = settings;
        this.values = values;
        feed = new ZoneFeed(settings, values);
        application = application(settings);
        score.putWish(application.wish(1));
    }

    static Application application(BacktestSettings settings) {
        if (Objective.named(settings.metric()).filter(Objective::isMetric).isEmpty()) {
            throw RequestFailed.refused(
                    "The metric is \"" + settings.metric() + "\"; it must be an id such as energy.price.");
        }
        return ApplicationReader.read(APPLICATION.formatted(settings.metric()).getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
    }

    /**
     * Simulates the placements, and returns for each step the index of the zone that runs the component.
     *
     * @throws RequestFailed when the metric cannot have one of the values
     */
    static int[] run(BacktestSettings settings, MetricSeries values) {
        return new BacktestPlacementSimulator(settings, values).plan(true);
    }

    /** Simulates like {@link #run}, but scores at every step. Tests compare the two. */
    static int[] runWithoutShortcut(BacktestSettings settings, MetricSeries values) {
        return new BacktestPlacementSimulator(settings, values).plan(false);
    }

    private int[] plan(boolean shortcut) {
        Duration cooldown = Duration.ofSeconds(application.spec().cooldownSeconds());
        int[] plan = new int[values.steps()];

        Instant moved = values.step(0).from();
        for (int t = 0; t < plan.length; t++) {
            Instant now = values.step(t).from();
            feed.advance(now, ReadingSeries.HORIZON);
            if (t > 0 && (now.isBefore(moved.plus(cooldown)) || (shortcut && isWaitingBest(t, plan[t - 1])))) {
                plan[t] = plan[t - 1];
            } else {
                plan[t] = choose(
                        t == 0 ? null : ZoneProfiles.cluster(plan[t - 1]),
                        values.step(t).length().compareTo(DELAY) > 0 ? now.plus(DELAY) : now);
                moved = t > 0 && plan[t] != plan[t - 1] ? now : moved;
            }
        }
        return plan;
    }

    /**
     * Whether announced values show that a move in a step cannot pay: no zone is better now, and leaving a step later costs no more. Most steps are of this kind, and scoring them would take most of the time.
     */
    private boolean isWaitingBest(int step, int present) {
        if (!settings.announced()
                || step + 1 == values.steps()
                || !values.step(step).until().equals(values.step(step + 1).from())) {
            return false;
        }
        double own = values.value(step, present);
        double dearerMove = (double) settings.moveTime().toSeconds()
                * Math.max(0, values.value(step + 1, present) - Math.max(0, own));
        long seconds = Math.max(0, values.step(step).length().minus(DELAY).toSeconds());
        return IntStream.range(0, values.zones().size())
                .filter(zone -> zone != present)
                .allMatch(zone ->
                        values.value(step, zone) >= own && (values.value(step, zone) - own) * seconds >= dearerMove);
    }

    /**
     * Returns the index of the zone that the rules choose.
     *
     * @param present the current cluster; null = the component is placed for the first time
     */
    private int choose(@Nullable String present, Instant now) {
        ApplicationSpec spec = application.spec();
        ComponentSpec component = spec.components().get(0);
        List<ClusterProfile> profiles = feed.profiles(now);
        score.advance(now);
        profiles.forEach(profile -> score.loadProfile(profile, Set.of()));
        score.place(
                application.key().component(component.name()),
                present == null ? Set.of() : Set.of(present),
                settings.moveTime());
        ScoreSheet sheet = score.sheetOf(application.key());
        ClusterSelector selector = new ClusterSelector(
                component,
                sheet.components().get(0),
                new RemainingCapacity(new UnlimitedClusters()),
                new FailedPlacementAttempts(Map.of(), Set.of()),
                spec.minImprovementPercent());
        SelectionResult pick = present == null
                ? selector.place(false, false)
                : selector.keep(new CurrentPlacement(
                        present, component.totalRequest(), component.replicas(), true, false, null));
        return profiles.stream().map(ClusterProfile::cluster).toList().indexOf(pick.cluster());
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
            return FreeCapacity.of(
                    List.of(NodeReport.builder(cluster)
                            .allocatable(ZoneProfiles.NODE)
                            .requested(Resources.ZERO)
                            .build()),
                    null,
                    ClusterClasses.UNKNOWN);
        }
    }
}
