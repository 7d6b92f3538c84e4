package io.qonnect.testbed.simulation.load;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.truth.Goal;
import io.qonnect.testbed.simulation.truth.TrueApplication;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import io.qonnect.testbed.simulation.truth.TrueComponent;
import io.qonnect.testbed.simulation.truth.World;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Checks the invariants {@link Invariant#OwnLoad} and {@link Invariant#Gain} for one component, against the true values of its {@link World}. */
final class ChargeRules {
    static final String COMPARED = "value compared with and without the component";
    static final String FITTED = "value of a fitted meter checked";
    static final String SCALED = "value of autoscaled pods checked";
    static final String MOVED = "moved for a true gain";
    static final String GUESSED = "moved in vain before a meter had seen two loads";

    /** The error of a value from stated parts: the meter's noise of 2 %, and the 2 % below which Assess publishes no change. */
    private static final double STATED_TOLERANCE = 0.05;
    /** The error of a value whose parts QONNECT has fitted to a late and noisy meter. */
    private static final double FITTED_TOLERANCE = 0.15;
    /** How long QONNECT may go by a price or a number of pods that has changed. */
    private static final long LAG_SECONDS = 120;
    /** A component must move once another cluster has been better by this share for {@link #PATIENCE_SECONDS}. */
    private static final double CLEAR_GAIN = 0.3;

    private static final long PATIENCE_SECONDS = 20 * 60;

    private final World world;
    private final MeterExposure meters;
    private final TrueApplication application;
    private final TrueComponent component;
    private final Consumer<String> counter;
    /** The last ratio of QONNECT's value to the true one, for each cluster with the component and without it. */
    private final Map<Sample, Double> ratios = new HashMap<>();

    private long lastWellPlaced;

    private record Sample(String cluster, boolean runsThere) {}

    ChargeRules(
            World world,
            MeterExposure meters,
            TrueApplication application,
            TrueComponent component,
            Consumer<String> counter) {
        this.world = world;
        this.meters = meters;
        this.application = application;
        this.component = component;
        this.counter = counter;
    }

    /** Checks the value that Score has for the component in each cluster. */
    void checkValues(ScoreCore scores) {
        long now = world.second();
        int pods = component.podsAt(now);
        if (world.hosts(component).isEmpty()
                || pods == 0
                || now < LAG_SECONDS
                || pods != component.podsAt(now - LAG_SECONDS)) {
            return;
        }
        ScoreRequest request =
                scores.requestOf(ComponentKey.parse(component.key()).application());
        for (CandidateCluster candidate : Scorer.scoreAllClusters(
                        request, request.spec().component(component.name()).orElseThrow())
                .candidates()) {
            TrueCluster cluster = world.scenario().cluster(candidate.cluster());
            Double value = candidate.terms().get(0).raw();
            InvariantViolation.unless(
                    value != null,
                    Invariant.OwnLoad,
                    "%s has no value for %s, although all its sources work",
                    cluster.name(),
                    component.key());
            if (value != null && isKnowable(cluster)) {
                checkValue(cluster, value, candidate.terms().get(0).parts());
            }
        }
    }

    private void checkValue(TrueCluster cluster, double value, Map<String, Double> inputs) {
        DoubleSummaryStatistics truth = truth(cluster, world.second());
        boolean fitted = needsPower(cluster) && cluster.meter().kind() == TrueCluster.MeterKind.wholeNode;
        if (fitted && !meters.showsPresentLoad(cluster)) {
            return;
        }
        double tolerance = fitted ? FITTED_TOLERANCE : STATED_TOLERANCE;
        boolean runsThere = world.hosts(component).contains(cluster.name());
        InvariantViolation.unless(
                value >= truth.getMin() * (1 - tolerance) && value <= truth.getMax() * (1 + tolerance),
                Invariant.OwnLoad,
                "the %s of %s in %s, where it %s, counts as %.4g and is %.4g; its inputs are %s, and the nodes are %s",
                application.goal(),
                component.key(),
                cluster.name(),
                runsThere ? "runs" : "does not run",
                value,
                truth.getAverage(),
                inputs,
                cluster.node());
        double ratio = value / truth.getAverage();
        ratios.put(new Sample(cluster.name(), runsThere), ratio);
        Double other = ratios.get(new Sample(cluster.name(), !runsThere));
        if (other != null) {
            counter.accept(COMPARED);
            InvariantViolation.unless(
                    Math.abs(ratio - other) <= tolerance,
                    Invariant.OwnLoad,
                    "the %s of %s in %s counts as %.0f %% of the true value while it runs there, and as %.0f %% otherwise",
                    application.goal(),
                    component.key(),
                    cluster.name(),
                    100 * (runsThere ? ratio : other),
                    100 * (runsThere ? other : ratio));
        }
        if (fitted) {
            counter.accept(FITTED);
        }
        if (component.scaling() != TrueComponent.Scaling.fixed) {
            counter.accept(SCALED);
        }
    }

    /** Checks that a move which was just decided has a true gain. */
    void checkMove(TrueCluster from, TrueCluster to) {
        long now = world.second();
        boolean gains = LongStream.of(now, now - LAG_SECONDS).anyMatch(at -> gains(from, to, at));
        boolean guessed = !(isKnowable(from) && isKnowable(to)) && !from.node().equals(to.node());
        InvariantViolation.unless(
                gains || guessed,
                Invariant.Gain,
                "%s moves from %s to %s, where its true %s is %.4g instead of %.4g",
                component.key(),
                from.name(),
                to.name(),
                application.goal(),
                truth(to, now).getAverage(),
                truth(from, now).getAverage());
        counter.accept(gains ? MOVED : GUESSED);
    }

    /** Whether a move can gain. Clusters whose pools have the same prices offer no gain, although a pod may land in another pool. */
    private boolean gains(TrueCluster from, TrueCluster to, long second) {
        DoubleSummaryStatistics here = truth(from, second);
        DoubleSummaryStatistics there = truth(to, second);
        return there.getMin() < here.getMin() || there.getMax() < here.getMax();
    }

    /** Checks that the component does not pass over a clear and lasting gain, since never moving would satisfy all other rules. */
    void checkPlace() {
        long now = world.second();
        List<String> hosts = world.hosts(component);
        Optional<TrueCluster> better = hosts.size() != 1 || component.podsAt(now) == 0
                ? Optional.empty()
                : clearlyBetterThan(world.scenario().cluster(hosts.get(0)));
        if (better.isEmpty()) {
            lastWellPlaced = now;
            return;
        }
        InvariantViolation.unless(
                now - lastWellPlaced < PATIENCE_SECONDS,
                Invariant.Gain,
                "%s stays in %s, although %s has been better by %.0f %% for %d minutes",
                component.key(),
                hosts.get(0),
                better.get().name(),
                100 * CLEAR_GAIN,
                PATIENCE_SECONDS / 60);
    }

    private Optional<TrueCluster> clearlyBetterThan(TrueCluster present) {
        double limit = (1 - CLEAR_GAIN) * truth(present, world.second()).getMin();
        return world.scenario().clusters().stream()
                .filter(other -> isKnowable(present)
                        && isKnowable(other)
                        && truth(other, world.second()).getMax() < limit)
                .findFirst();
    }

    /** Returns the component's true value in each pool that it may use. A sleeping component counts with one pod. */
    private DoubleSummaryStatistics truth(TrueCluster cluster, long second) {
        int pods = Math.max(1, component.podsAt(second));
        double cores = application.borda() ? cluster.node().cores() : pods * component.podCores();
        double gibibytes = application.borda() ? cluster.node().gibibytes() : pods * component.podGibibytes();
        return cluster.poolsFor(component).stream()
                .mapToDouble(pool -> application.goal().of(cluster.perHour(cores, gibibytes, pool, second)))
                .summaryStatistics();
    }

    private boolean isKnowable(TrueCluster cluster) {
        return !needsPower(cluster) || meters.revealsParts(cluster);
    }

    private boolean needsPower(TrueCluster cluster) {
        return application.goal() != Goal.cost || !cluster.rented();
    }
}
