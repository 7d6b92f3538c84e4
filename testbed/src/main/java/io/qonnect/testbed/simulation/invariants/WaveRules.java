package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@link Invariant#Waves}. The time of a soak is taken from the agents' reports as they reach Kafka, which no lead
 * can have read earlier.
 */
final class WaveRules {
    private final SimEnvironment world;
    private final SimUsers users;
    private final LeadKnowledge knowledge;

    /** When each command was first reported Available, by cluster/component. */
    private final Map<String, NavigableMap<Stamp, Long>> availableAt = new HashMap<>();

    /** The first command that gave each copy its present generation, by term/sequence of a decision and component/cluster. */
    private final Map<String, Map<String, Stamp>> updatedBy = new HashMap<>();

    WaveRules(SimEnvironment world, SimUsers users, LeadKnowledge knowledge) {
        this.world = world;
        this.users = users;
        this.knowledge = knowledge;
    }

    void reported(String cluster, ComponentReport report) {
        if (world.spread && report.condition() == CopyCondition.Available) {
            availableAt
                    .computeIfAbsent(cluster + "/" + report.component(), none -> new TreeMap<>())
                    .putIfAbsent(report.stamp(), world.engine.now());
        }
    }

    void check(@Nullable Decision before, Decision after, Predicate<String> isHeard) {
        recordUpdates(before, after);
        Rollout rollout = after.rollout();
        Rollout last = before == null ? null : before.rollout();
        if (before == null || rollout == null) {
            return;
        }
        countPaths(last, rollout);
        after.copies().forEach(copy -> checkClaim(before.copy(copy.component(), copy.cluster()), copy, after));

        RolloutSpec spec =
                users.spec(rollout.generation()).map(ApplicationSpec::rollout).orElse(null);
        Long baseline = last == null ? null : last.baseline();
        if (spec == null || last == null || baseline == null || baseline == rollout.generation()) {
            return;
        }
        boolean goesOn = last.generation() == rollout.generation() && last.state() == Rollout.State.Progressing;
        if (last.generation() != rollout.generation()) {
            checkStaged(before, after, baseline);
        }
        for (String component : rollout.components()) {
            if (rollout.state() == Rollout.State.Complete
                    || (rollout.state() == Rollout.State.Progressing
                            && rollout.wave() > (goesOn ? last.wave() : 1)
                            && !last.isStalled())) {
                checkSoaked(before, after, component, spec, isHeard);
            }
            if (rollout.state() != Rollout.State.Complete) {
                checkSize(before, after, component, spec, isHeard);
            }
        }
    }

    private void recordUpdates(@Nullable Decision before, Decision after) {
        Map<String, Stamp> known = before == null ? Map.of() : updates(before);
        Map<String, Stamp> now = new HashMap<>();
        for (Copy copy : after.copies()) {
            String place = copy.component() + "/" + copy.cluster();
            now.put(place, hasSameVersion(before, copy) ? known.getOrDefault(place, copy.stamp()) : copy.stamp());
        }
        updatedBy.put(after.term() + "/" + after.seq(), now);
    }

    private Map<String, Stamp> updates(Decision decision) {
        return updatedBy.getOrDefault(decision.term() + "/" + decision.seq(), Map.of());
    }

    private static boolean hasSameVersion(@Nullable Decision before, Copy copy) {
        Copy old = before == null ? null : before.copy(copy.component(), copy.cluster());
        return old != null && old.state().runs() && old.generation() == copy.generation();
    }

    /** Checks that a spread component which serves gets other manifests only in waves. */
    private void checkStaged(Decision before, Decision after, long baseline) {
        Rollout rollout = Objects.requireNonNull(after.rollout());
        for (ComponentSpec wanted :
                users.spec(rollout.generation()).orElseThrow().components()) {
            ComponentKey key = Objects.requireNonNull(after.application()).component(wanted.name());
            boolean changed = users.component(key, baseline)
                    .filter(old -> !old.manifests().equals(wanted.manifests()))
                    .isPresent();
            boolean serves = after.copiesOf(wanted.name()).stream()
                    .anyMatch(copy ->
                            copy.state() == CopyState.Serving && before.copy(copy.component(), copy.cluster()) != null);
            InvariantViolation.unless(
                    wanted.spread() == null
                            || !changed
                            || !serves
                            || rollout.components().contains(wanted.name()),
                    Invariant.Waves,
                    "%s gives %s a version without waves: %s",
                    after.stamp().text(),
                    key,
                    rollout);
        }
    }

    private static List<Copy> updated(Decision decision, String component, long generation) {
        return decision.copiesOf(component).stream()
                .filter(copy -> copy.state().runs() && copy.generation() == generation)
                .toList();
    }

    /** Checks that a wave ends only when at least one copy has soaked, and all that are heard and worked before. A minority of
     * sites is excused if they are Available, because a site that was silent for a while is not waited for. */
    private void checkSoaked(
            Decision before, Decision after, String component, RolloutSpec spec, Predicate<String> isHeard) {
        Rollout rollout = Objects.requireNonNull(after.rollout());
        List<Copy> wave = updated(before, component, rollout.generation());
        long soaked =
                wave.stream().filter(copy -> hasSoaked(before, copy, spec)).count();
        for (Copy copy : wave) {
            Copy now = after.copy(component, copy.cluster());
            if (!isHeard.test(copy.cluster())) {
                world.count("site skipped by a wave");
            } else if (now != null && CopyTransitionChecker.isChosen(after, now) && copy.wasAvailable()) {
                boolean excused = copy.slot().isSite()
                        && knowledge.of(after, copy).isAvailable(copy)
                        && 2 * soaked
                                > wave.stream()
                                        .filter(other -> other.wasAvailable() && isHeard.test(other.cluster()))
                                        .count();
                InvariantViolation.unless(
                        excused || hasSoaked(before, copy, spec),
                        Invariant.Waves,
                        "%s goes on to %s, and %s has not soaked in %s",
                        after.stamp().text(),
                        rollout,
                        component,
                        copy.cluster());
            }
        }
        boolean runs = before.copiesOf(component).stream()
                .anyMatch(copy -> CopyTransitionChecker.isChosen(before, copy)
                        && copy.state().runs()
                        && isHeard.test(copy.cluster()));
        InvariantViolation.unless(
                !runs || soaked > 0,
                Invariant.Waves,
                "%s goes on to %s, and no copy of %s has soaked",
                after.stamp().text(),
                rollout,
                component);
    }

    private boolean hasSoaked(Decision decision, Copy copy, RolloutSpec spec) {
        Stamp updated = updates(decision).getOrDefault(copy.component() + "/" + copy.cluster(), copy.stamp());
        long latest =
                world.engine.now() - Duration.ofSeconds(spec.soakSeconds()).toNanos();
        return availableAt
                .getOrDefault(
                        copy.cluster() + "/"
                                + Objects.requireNonNull(decision.application()).component(copy.component()),
                        new TreeMap<>())
                .tailMap(updated, true)
                .values()
                .stream()
                .anyMatch(at -> at <= latest);
    }

    /** Checks that a version goes only to clusters that are heard, only within its wave, and nowhere once it has stalled. */
    private void checkSize(
            Decision before, Decision after, String component, RolloutSpec spec, Predicate<String> isHeard) {
        Rollout rollout = Objects.requireNonNull(after.rollout());
        List<Copy> updated = updated(after, component, rollout.generation());
        List<String> fresh = updated.stream()
                .filter(copy -> !hasSameVersion(before, copy))
                .map(Copy::cluster)
                .toList();
        if (fresh.isEmpty()) {
            return;
        }
        long heard = updated.stream()
                .filter(copy -> isHeard.test(copy.cluster()) && CopyTransitionChecker.isChosen(after, copy))
                .count();
        int allowed = spec.copiesAfter(
                Math.max(1, rollout.wave()), after.slotsOf(component).size());
        InvariantViolation.unless(
                !rollout.isStalled() && heard <= allowed && fresh.stream().allMatch(isHeard),
                Invariant.Waves,
                "%s gives generation %d of %s to %s in %s; %d copies that are heard have it then",
                after.stamp().text(),
                rollout.generation(),
                component,
                fresh,
                rollout,
                heard);
    }

    /** Checks that no copy changes to a version without a claim that it has and that the wish still lists. */
    private void checkClaim(@Nullable Copy old, Copy copy, Decision after) {
        ComponentKey key = Objects.requireNonNull(after.application()).component(copy.component());
        InvariantViolation.unless(
                old == null
                        || !old.state().runs()
                        || !copy.state().runs()
                        || !users.hasData(key, old.generation())
                        || !users.hasData(key, after.generation())
                        || users.hasData(key, copy.generation())
                        || holdsClaimForNewAddress(old, copy, after),
                Invariant.Waves,
                "%s takes %s in %s to generation %d, which lacks its claim",
                after.stamp().text(),
                key,
                copy.cluster(),
                copy.generation());
    }

    /** Whether a copy leaves an unfinished version because it needs another address, and keeps the claim until its wave comes. */
    private static boolean holdsClaimForNewAddress(Copy old, Copy copy, Decision after) {
        Rollout rollout = Objects.requireNonNull(after.rollout());
        return old.generation() != rollout.generation()
                && !old.bindings().equals(copy.bindings())
                && after.objectsOf(copy.component(), copy.cluster()).held().contains(SimManifests.CLAIM);
    }

    private void countPaths(@Nullable Rollout last, Rollout rollout) {
        if (last == null || last.generation() != rollout.generation()) {
            return;
        }
        if (last.isStalled() != rollout.isStalled()) {
            world.count(last.isStalled() ? "roll-out resumed" : "roll-out " + rollout.state());
        } else if (rollout.wave() > last.wave()) {
            world.count("wave passed");
        }
    }
}
