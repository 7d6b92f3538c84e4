package io.qonnect.planner.copies.rules.servicelevel;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.decision.TrialMove.Phase;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ServiceLevelMoveRequest;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.MoveHold;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.servicelevel.ServiceLevelWindowResult;
import io.qonnect.planner.servicelevel.ServiceReadings;
import io.qonnect.planner.servicelevel.TrialMoveMessageFormatter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Moves a component that misses its service level for a whole measurement window to the next best cluster, once, as a
 * trial. After a whole window in the new cluster, the component stays if its measurements are clearly better, and
 * returns otherwise.
 *
 * <p>This rule only requests the moves. The choice of clusters makes them, within all limits of the wish.
 */
public final class ServiceLevelRule {
    /** How long a component avoids a cluster in which it missed its service level. */
    private static final long AVOID_NANOS = Duration.ofDays(1).toNanos();

    /**
     * How many measurement windows to wait for a full window of measurements from the new cluster. Without them, the
     * trial ends as Unmeasured and the component stays there.
     */
    private static final int TIMEOUT_WINDOWS = 4;

    private final DecisionDraft draft;
    private final PlanningInput input;
    private final String name;
    private final ServiceLevel level;
    private final TrialMoveMessageFormatter messages;

    private ServiceLevelRule(DecisionDraft draft, String name, ServiceLevel level) {
        this.draft = draft;
        this.input = draft.input;
        this.name = name;
        this.level = level;
        this.messages = new TrialMoveMessageFormatter(name, level);
    }

    /**
     * Compares each component's measurements with its service level, and requests a move to another cluster, or back,
     * where one is due.
     */
    public static void apply(DecisionDraft draft) {
        Decision current = draft.input.current();
        if (current == null || draft.input.usableSheet() == null) {
            return;
        }
        draft.trials.clear();
        for (ComponentSpec component : draft.input.spec().components()) {
            ServiceLevel level = component.serviceLevel();
            if (level != null) {
                new ServiceLevelRule(draft, component.name(), level).evaluate(current);
            }
        }
    }

    private void evaluate(Decision current) {
        TrialMove trial = carryOver(current.trials().get(name));
        if (trial != null) {
            draft.trials.carryOver(name, trial);
        }
        Copy settled = ServiceReadings.settled(current, name, input.wish().generation());
        CopyDraft copy = draft.targetCopy(Slot.first(name));
        if (settled == null || copy == null || !copy.is(CopyState.Serving) || !draft.isConfirmed(copy)) {
            return;
        }
        ServiceLevelWindowResult seen =
                input.readings().of(settled, input.facts().nanos());
        if (trial != null && trial.phase() == Phase.Trying) {
            finishTrial(trial, settled, copy, seen);
        } else if ((trial == null || trial.phase().isArmed()) && !seen.missed().isEmpty()) {
            start(trial, copy, seen.missed());
        } else if (trial != null
                && trial.phase() != Phase.Over
                && seen.meets(level, trial.missed().keySet())) {
            draft.trials.record(name, trial.then(Phase.Over, messages.met(copy.cluster, seen.medians())));
        }
    }

    /**
     * Returns the service-level trial of the last decision, updated for this planning step; null = nothing is left to
     * remember. A new wish or a failed move resets the trial, so that the component may try another cluster. The list
     * of slow clusters survives that reset, or every new version would be placed in a slow cluster again.
     */
    private @Nullable TrialMove carryOver(@Nullable TrialMove recorded) {
        if (recorded == null) {
            return null;
        }
        if (input.resumed()) {
            draft.addCause(
                    DecisionCause.ServiceLevel, "an operator asked to retry it where it missed its service level");
            return null;
        }
        boolean moveFailed = recorded.phase() == Phase.Trying && recorded.from().equals(draft.target(Slot.first(name)));
        if (moveFailed) {
            draft.addCause(
                    DecisionCause.ServiceLevel,
                    name + " is back in " + recorded.from() + " before its trial has ended");
        }
        Map<String, Instant> slow = new TreeMap<>(recorded.slow());
        for (String cluster : recorded.slow().keySet()) {
            if (draft.triggers.hasPassed(input.clocks().slowSince(name, cluster) + AVOID_NANOS)) {
                slow.remove(cluster);
                draft.addCause(DecisionCause.ServiceLevel, "offers may lead " + name + " to " + cluster + " again");
            }
        }
        TrialMove trial = (input.newGeneration() || moveFailed ? recorded.cleared() : recorded).withSlow(slow);
        return trial.steps().isEmpty() && slow.isEmpty() ? null : trial;
    }

    private void start(@Nullable TrialMove earlier, CopyDraft copy, Map<String, Double> missed) {
        String from = copy.cluster;
        TrialMove newTrial =
                new TrialMove(Phase.Over, from, missed, List.of(), earlier == null ? Map.of() : earlier.slow());
        String obstacle = obstacle(copy).orElse("no other cluster can take it now");
        // reuse the earlier CannotMove record, or every new measurement would cause a new decision while the component
        // cannot move
        TrialMove stays = earlier != null
                        && earlier.phase() == Phase.CannotMove
                        && earlier.from().equals(from)
                ? earlier
                : newTrial.then(Phase.CannotMove, messages.cannotMove(from, missed, obstacle));
        requestMove(
                copy,
                new ServiceLevelMoveRequest(
                        from,
                        name + " missed its service level in " + from,
                        null,
                        to -> to == null ? stays : newTrial.then(Phase.Trying, messages.leaves(from, missed, to))));
    }

    private void finishTrial(TrialMove trial, Copy settled, CopyDraft copy, ServiceLevelWindowResult seen) {
        String currentCluster = copy.cluster;
        Map<String, Double> now = seen.medians();
        if (!seen.covers(trial.missed().keySet())) {
            long timeoutNanos =
                    Duration.ofSeconds(TIMEOUT_WINDOWS * level.windowSeconds()).toNanos();
            if (draft.triggers.hasPassed(
                    input.clocks().since(settled) + input.limits().progressDeadline() + timeoutNanos)) {
                stay(trial.then(Phase.Unmeasured, messages.unmeasured(trial, currentCluster)));
            }
        } else if (seen.improvesOn(level, trial.missed())) {
            stay(trial.then(Phase.Improved, messages.improved(trial, currentCluster, now)));
        } else {
            requestMove(
                    copy,
                    new ServiceLevelMoveRequest(
                            currentCluster,
                            name + " is no better in " + currentCluster + " than in " + trial.from(),
                            trial.from(),
                            to -> trial.then(
                                    Phase.NoBetter, messages.noImprovement(trial, currentCluster, now, to != null))));
        }
    }

    private void stay(TrialMove trial) {
        Map<String, Instant> slow = new TreeMap<>(trial.slow());
        slow.put(trial.from(), input.wallClock());
        draft.trials.record(name, trial.withSlow(slow));
    }

    /**
     * Requests a move for the missed service level. No move is requested if the component cannot move, or must leave
     * its cluster anyway for a more important reason.
     */
    private void requestMove(CopyDraft copy, ServiceLevelMoveRequest departure) {
        if (obstacle(copy).isPresent()) {
            draft.trials.record(name, departure.outcome().apply(null));
        } else if (input.facts().leaving(copy.cluster).isEmpty() && !draft.failures.isBroken(Slot.first(name))) {
            draft.trials.requestMove(name, departure);
        }
    }

    /** Returns why the component cannot move to any cluster; empty = nothing prevents a move. */
    private Optional<String> obstacle(CopyDraft copy) {
        if (ComponentData.isTied(draft, name)) {
            return Optional.of("its data is there, in its PVCs");
        }
        return MoveHold.of(draft, copy)
                .map(MoveHold::cause)
                .or(() -> draft.failures.isExhausted(name)
                        ? Optional.of("it failed to start in other clusters")
                        : Optional.empty());
    }
}
