package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.model.SimReadingSources;
import io.qonnect.testbed.simulation.model.SimSettings;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks how each {@link Copy} (a component in one cluster) changes from one accepted decision to the next. Applies the
 * {@link CopyTransitionChecker}, and adds rules for draining, for staying with data, and for when a move is worthwhile.
 */
public final class CopyLifecycleRules implements CopyTransitionChecker.ApplicationVersionLookup {

    private final SimEnvironment world;
    private final SimUsers users;
    private final SimClusters clusters;
    private final ScoreSheetRules sheets;
    private final JobRules jobRules;
    private final SiteWaits siteWaits;

    private final CopyTransitionChecker transitionChecker;

    /** The clusters to which each {@link Copy} sends its calls, keyed by its cluster, component and {@link Stamp}. */
    private final Map<String, List<ProviderBinding>> bindings = new HashMap<>();

    /**
     * Start times for checking the drain grace period and the cooldown between moves. A key with {@code /drains/} holds
     * when a {@link Copy} began to drain. A key with {@code /place/} holds when a component was assigned to its
     * cluster.
     */
    private final Map<String, Instant> since = new HashMap<>();

    /**
     * The cluster in which each application's PersistentVolumeClaim has been used, regardless of which component lists
     * the claim.
     */
    private final Map<AppKey, String> dataClusters = new HashMap<>();

    CopyLifecycleRules(
            SimEnvironment world,
            SimUsers users,
            SimClusters clusters,
            ScoreSheetRules sheets,
            JobRules jobRules,
            SiteWaits siteWaits) {
        this.world = world;
        this.users = users;
        this.clusters = clusters;
        this.sheets = sheets;
        this.jobRules = jobRules;
        this.siteWaits = siteWaits;
        this.transitionChecker = new CopyTransitionChecker(this, cluster -> true, CopyLifecycleRules::fail);
    }

    private static void fail(CopyTransitionChecker.RuleViolation violation) {
        Invariant invariant = switch (violation.rule()) {
            case Transition -> Invariant.S5;
            case Stamping -> Invariant.S4;
            case Succession -> Invariant.S6;
        };
        throw new InvariantViolation(
                invariant, violation.place() + " at " + violation.decision().stamp() + ": " + violation.sentence());
    }

    @Override
    public boolean isExclusive(Decision decision) {
        return users.isExclusive(Objects.requireNonNull(decision.application()));
    }

    @Override
    public boolean wants(Decision decision, String component) {
        AppKey app = Objects.requireNonNull(decision.application());
        ComponentKey key = app.component(component);
        return !decision.deleted()
                // SiteRules says when the copies of a component with sites may go.
                && users.component(key, decision.generation())
                        .filter(spec -> !spec.runsAtAllSites())
                        .isPresent()
                && !jobRules.hasFinished(key, decision.generation());
    }

    public void reported(String cluster, ComponentReport report) {
        transitionChecker.reported(cluster, report);
    }

    void effective(@Nullable Decision before, Decision after) {
        AppKey app = Objects.requireNonNull(after.application());
        transitionChecker.check(before, after);
        after.copies().forEach(c -> bindings.put(place(app, c) + "/" + c.stamp(), c.bindings()));
        if (before == null) {
            since.keySet().removeIf(k -> k.startsWith(app + "/"));
        } else {
            InvariantViolation.unless(
                    after.generation() >= before.generation(),
                    Invariant.S2,
                    "%s is decided on generation %d after %d",
                    app,
                    after.generation(),
                    before.generation());
            InvariantViolation.unless(
                    !after.kind().isRefresh() || after.copies().equals(before.copies()),
                    Invariant.S3,
                    "the refresh %s of %s changes a copy",
                    after.stamp(),
                    app);
            before.copies().forEach(old -> checkTransition(app, old, find(after, old), after));
        }
        after.choices().forEach(c -> choice(app, before, after, c));
        checkDataLocality(app, after);
        Map<String, Instant> drains = new HashMap<>();
        after.copies().stream()
                .filter(c -> c.state() == CopyState.Draining)
                .forEach(c -> drains.put(
                        app + "/drains/" + c.component() + "/" + c.cluster(),
                        since.getOrDefault(app + "/drains/" + c.component() + "/" + c.cluster(), after.at())));
        since.keySet().removeIf(k -> k.startsWith(app + "/drains/"));
        since.putAll(drains);
    }

    private void checkTransition(AppKey app, Copy old, @Nullable Copy now, Decision after) {
        String place = place(app, old);
        if (now == null) {
            return;
        }
        boolean wanted = after.choices().stream().anyMatch(c -> c.component().equals(old.component()));
        if (old.state() == CopyState.Draining && now.state() == CopyState.Retired && wanted) {
            Instant startedAt =
                    since.getOrDefault(app + "/drains/" + old.component() + "/" + old.cluster(), after.at());
            InvariantViolation.unless(
                    Duration.between(startedAt, after.at()).compareTo(SimSettings.DRAIN_GRACE) >= 0,
                    Invariant.S6,
                    "%s is stopped before it has drained for its grace",
                    place);
        }
        if (old.state() == CopyState.Serving && now.state() == CopyState.Draining) {
            // check only callers in their chosen cluster; a caller that is moving away may drain together with the
            // components that it calls
            after.copies().stream()
                    .filter(c -> CopyTransitionChecker.isChosen(after, c) && !siteWaits.isOver(after, old, c))
                    .forEach(c -> checkNotInUse(app, old, c));
        }
    }

    /**
     * Checks that the healthy pods of a caller no longer use a {@link Copy} that begins to drain.
     *
     * @param provider the copy that begins to drain
     * @param consumer a copy that may call it
     */
    private void checkNotInUse(AppKey app, Copy provider, Copy consumer) {
        boolean bound = consumer.bindings().stream().anyMatch(b -> b.provider().equals(provider.component()));
        if (!bound || consumer.state() != CopyState.Serving || !consumer.wasAvailable()) {
            return;
        }
        SimMemberCluster cluster = clusters.get(consumer.cluster());
        Optional<Stamp> runs = cluster.runsCleanly(app.component(consumer.component()));
        List<ProviderBinding> used = runs.map(
                        stamp -> bindings.getOrDefault(place(app, consumer) + "/" + stamp, List.of()))
                .orElse(List.of());
        InvariantViolation.unless(
                used.stream()
                        .noneMatch(b -> b.provider().equals(provider.component())
                                && b.cluster().equals(provider.cluster())),
                Invariant.S6,
                "%s drains while pods of %s use it",
                place(app, provider),
                place(app, consumer));
    }

    /** Checks that a component with data stays in the cluster with that data, unless its spec excludes that cluster. */
    private void checkDataLocality(AppKey app, Decision after) {
        String component = users.versions.lister(app, SimManifests.CLAIM, after.generation());
        if (after.deleted()
                || component == null
                || users.claimUse(after.generation()).freed()) {
            dataClusters.remove(app);
            return;
        }
        String place = after.choices().stream()
                .filter(c -> c.component().equals(component))
                .map(ClusterChoice::cluster)
                .findFirst()
                .orElse("");
        String home = dataClusters.get(app);
        if (home != null && users.allows(app.component(component), home, after.generation())) {
            InvariantViolation.unless(
                    home.equals(place),
                    Invariant.Data,
                    "%s of %s has another place at %s, or none, and its data is in %s",
                    component,
                    app,
                    after.stamp(),
                    home);
        }
        Copy copy = after.copy(component, place);
        if (copy != null
                && copy.state() == CopyState.Serving
                && users.hasData(app.component(component), copy.generation())) {
            dataClusters.put(app, place);
        }
    }

    /**
     * Checks that a move to a better-scoring cluster, with an unchanged spec, respects the cooldown and the minimum
     * improvement.
     */
    private void choice(AppKey app, @Nullable Decision before, Decision after, ClusterChoice now) {
        String key = placeKey(app, now);
        // A slot whose cluster a sibling had before was only renumbered.
        if (before != null
                && before.choicesOf(now.component()).stream()
                        .anyMatch(c -> c.cluster().equals(now.cluster()))) {
            return;
        }
        ClusterChoice old = before == null ? null : previousChoice(before, after, now);
        // a joint choice may move one component at a loss, for the gain of the whole application
        boolean offer = after.lastMove(now.slot()).cause() == MoveCause.Gain && !now.byDistance();
        boolean sameWish = before != null && before.generation() == after.generation();
        // A component may leave a cluster in which it failed, regardless of cooldown and gain. The copy's state does
        // not reveal the failure: it stays Serving while it has the only instance of an object. So look in the
        // decision's list of failures.
        boolean failed = old != null
                && after.failures().getOrDefault(now.component(), Map.of()).containsKey(old.cluster());
        if (before != null
                && old != null
                && sameWish
                && !failed
                && offer
                && serves(before, old)
                && serves(after, old)) {
            world.count("moved by an offer");
            CandidateCluster to = sheets.cited(after, now.component(), now.cluster());
            CandidateCluster from = sheets.cited(after, now.component(), old.cluster());
            if (to != null && from != null && CandidateCluster.RANK.compare(to, from) == 0) {
                gains(key, to, from);
            }
            Instant until = since.getOrDefault(placeKey(app, old), Instant.EPOCH)
                    .plusSeconds(users.cooldown(after.generation()));
            InvariantViolation.unless(
                    !after.at().isBefore(until),
                    Invariant.Choosing,
                    "%s moves at %s, and its cooldown is over at %s",
                    key,
                    after.at(),
                    until);
        }
        since.put(key, after.at());
    }

    private static String placeKey(AppKey app, ClusterChoice choice) {
        return app + "/place/" + choice.component() + "/" + choice.cluster();
    }

    /** Returns the choice that a slot gives up; null = it had none. */
    private static @Nullable ClusterChoice previousChoice(Decision before, Decision after, ClusterChoice now) {
        return before.choicesOf(now.component()).stream()
                .filter(old -> {
                    Copy copy = after.copy(old.component(), old.cluster());
                    return (copy == null ? old.slot() : copy.slot()).equals(now.slot());
                })
                .findFirst()
                .orElse(null);
    }

    private void gains(String component, CandidateCluster to, CandidateCluster from) {
        // skip moves by price: announced prices may promise a future gain that the current values do not show
        if (FaultyReadingRules.isScoredBy(SimReadingSources.PRICE, to)) {
            world.count("moved by a calendar");
            return;
        }
        if (FaultyReadingRules.isScoredBy(SimReadingSources.WATER, to)) {
            world.count("moved by a measurement");
            FaultyReadingRules.checkMove(component, to, from);
        }
        double gain = MoveGainCalculator.of(to, from);
        InvariantViolation.unless(
                !(gain < SimSettings.MIN_IMPROVEMENT - 0.001),
                Invariant.Choosing,
                "%s moves from %s to %s for a gain of %f %%",
                component,
                from.cluster(),
                to.cluster(),
                gain);
    }

    /** Whether a {@link Copy} serves in the chosen cluster, with the newest version or with what a roll-out leaves it. */
    private static boolean serves(Decision decision, ClusterChoice place) {
        return decision.copies().stream()
                .anyMatch(c -> c.component().equals(place.component())
                        && c.cluster().equals(place.cluster())
                        && c.state() == CopyState.Serving
                        && (c.generation() == decision.generation() || decision.rollout() != null));
    }

    private static @Nullable Copy find(Decision decision, Copy like) {
        return decision.copies().stream()
                .filter(c ->
                        c.component().equals(like.component()) && c.cluster().equals(like.cluster()))
                .findFirst()
                .orElse(null);
    }

    private static String place(AppKey app, Copy copy) {
        return copy.cluster() + "/" + app.component(copy.component());
    }
}
