package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.FencingDelayCalculator;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.HeartbeatGap;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.liveness.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Says whether a copy of a component that must never run twice may still be running. A retired copy may run until its
 * agent reports it as gone, or until its cluster has been silent for so long that the watchdog has certainly stopped
 * it.
 */
public final class Fences {
    private Fences() {}

    /**
     * Whether a component was stopped in order to move to a cluster that can still take it. That cluster then remains
     * the destination, because capacity is reserved there.
     */
    public static boolean isMoveInProgress(DecisionDraft draft, ComponentSpec desired, ComponentScores scores) {
        String component = desired.name();
        String target = draft.target(Slot.first(component));
        return target != null
                && draft.input.spec().isExclusive()
                && !draft.input.newGeneration()
                && draft.copy(component, target) == null
                && !draft.failures.hasFailed(component, target)
                && draft.remainingCapacity.refuses(target, desired) == null
                && scores.candidates().stream().anyMatch(c -> c.cluster().equals(target));
    }

    /** Returns the copies that may still be running, and for which the choice of a cluster must wait. */
    public static List<CopyDraft> awaitedCopies(DecisionDraft draft, String component) {
        return draft.copiesOf(Slot.first(component)).stream()
                .filter(copy -> mayRun(draft, copy))
                .toList();
    }

    /**
     * Returns why an old copy that may still be running delays the start of the new copy; empty = the old copy is
     * expected to stop soon.
     */
    public static Optional<String> longWait(DecisionDraft draft, CopyDraft copy) {
        if (isSilent(draft.input.facts().state(copy.cluster))) {
            return Optional.of(silenceMessage(draft, copy));
        }
        Copy before = copy.before;
        if (before == null || before.state() != CopyState.Retired) {
            return Optional.empty();
        }
        Integer grace = before.graceSeconds();
        long over = draft.input.clocks().since(before)
                + (grace == null ? 0 : grace * NANOS)
                + draft.input.limits().progressDeadline();
        if (!draft.triggers.hasPassed(over)) {
            return Optional.empty();
        }
        ObservedCopy observed = draft.input.seen(before);
        String explanation = observed == null || observed.text() == null ? "" : " (" + observed.text() + ")";
        return Optional.of(copy.component + " was stopped in " + copy.cluster
                + ", which has not said that it is gone there" + explanation + ". It starts elsewhere only then.");
    }

    private static boolean isSilent(ClusterState state) {
        return state == ClusterState.Suspected || state == ClusterState.Lost;
    }

    private static String silenceMessage(DecisionDraft draft, CopyDraft copy) {
        if (draft.input.facts().revoked(copy.cluster)) {
            return copy.component + " may still run in " + copy.cluster
                    + ", which is revoked, so that its watchdog is not trusted. It starts elsewhere only when "
                    + copy.cluster + " is removed as gone for good.";
        }
        String unhealthyReason = draft.input.facts().unhealthyReason(copy.cluster);
        if (unhealthyReason != null) {
            return copy.component + " may still run in " + copy.cluster + ": " + unhealthyReason
                    + ", but its agent is heard, so that"
                    + " nothing is sure to stop it there. It starts elsewhere only when " + copy.cluster
                    + " is well again, or is removed as gone for good.";
        }
        String where =
                copy.component + " may still run in " + copy.cluster + ", which is not heard. It starts elsewhere ";
        return fencingDelay(draft, copy)
                .map(after -> where + after.toSeconds() + " s after the last heartbeat of " + copy.cluster
                        + ": its watchdog has surely stopped it by then.")
                .orElse(where + "only when " + copy.cluster + " returns, or is removed as gone for good: no watchdog"
                        + " is known to stop it there.");
    }

    public static boolean mayRun(DecisionDraft draft, CopyDraft copy) {
        return copy.state().runs() || !isCertainlyStopped(draft, copy);
    }

    /**
     * Whether the cluster has sent no heartbeat for so long that its watchdog must have stopped the copy's pods. If
     * that time has yet to come or to be confirmed, requests another planning step.
     */
    public static boolean isCertainlyStopped(DecisionDraft draft, CopyDraft copy) {
        HeartbeatGap silence = draft.input.facts().silence(copy.cluster);
        Optional<Duration> after = fencingDelay(draft, copy);
        if (silence == null || after.isEmpty()) {
            return false;
        }
        long over = silence.since() + after.get().toNanos();
        if (draft.triggers.hasPassed(over) && silence.until() < over) {
            draft.triggers.confirmSilence(copy.cluster);
        }
        return silence.until() >= over;
    }

    private static Optional<Duration> fencingDelay(DecisionDraft draft, CopyDraft copy) {
        HeartbeatGap silence = draft.input.facts().silence(copy.cluster);
        return copy.before == null || silence == null
                ? Optional.empty()
                : FencingDelayCalculator.after(copy.before, silence.last());
    }

    private static final long NANOS = 1_000_000_000L;
}
