package io.qonnect.planner.copies.exclusive;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.FencingDelayCalculator;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.data.ObjectHandoverCheck;
import io.qonnect.planner.copies.data.VolumePinningRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.HeartbeatGap;
import io.qonnect.planner.copies.draft.ObservedCopy;
import io.qonnect.planner.copies.entry.EntryPointPlacementRule;
import io.qonnect.planner.copies.lifecycle.CopyStartRule;
import io.qonnect.planner.liveness.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops exclusive components, which must never run in two clusters. Unlike in {@link CopyStartRule}, the old
 * copy is retired first, and a new copy starts only when no other copy can still be running. A retired copy may be
 * running until its agent reports it as gone, or until its cluster has been silent for so long that the watchdog
 * process in that cluster has certainly stopped it.
 */
public final class ExclusiveComponentRule {
    private static final long NANOS = 1_000_000_000L;

    private ExclusiveComponentRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return; // the clusters for the newest application version are not known yet
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            String target = draft.target(component.name());
            retire(draft, component.name(), target);
            if (target != null && !draft.pending.containsKey(component.name())) {
                ObjectHandoverCheck.donorsOfWorkloads(draft, component.name(), target).stream()
                        .filter(donor -> donor.state.runs())
                        .forEach(donor -> donor.transitionTo(
                                CopyState.Retired,
                                "it is exclusive, and stops here before " + component.name()
                                        + " starts its workloads in " + target));
            }
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            String target = draft.target(component.name());
            if (target != null
                    && ObjectHandoverCheck.donorsOfWorkloads(draft, component.name(), target).stream()
                            .noneMatch(donor -> mayRun(draft, donor))) {
                start(draft, component, target);
            }
        }
    }

    /**
     * Retires all running copies except the copy in the target cluster. Several copies run only if the application spec
     * has just become exclusive; the copy in the target cluster is then kept only if it serves.
     */
    private static void retire(DecisionDraft draft, String component, @Nullable String target) {
        List<CopyDraft> running =
                draft.copiesOf(component).stream().filter(c -> c.state.runs()).toList();
        for (CopyDraft copy : running) {
            boolean stays = copy.cluster.equals(target) && (running.size() == 1 || copy.is(CopyState.Serving));
            if (!stays) {
                String failure = draft.failuresOf(component).get(copy.cluster);
                String why = "it is exclusive, and stops here before it starts elsewhere";
                copy.transitionTo(CopyState.Retired, failure == null ? why : failure);
                if (failure != null) {
                    draft.addCause(DecisionCause.Deadline, failure);
                }
            }
        }
    }

    private static void start(DecisionDraft draft, ComponentSpec component, String target) {
        CopyDraft copy = draft.copy(component.name(), target);
        if (copy != null && copy.state.runs()) {
            CopyStartRule.renew(draft, component, copy);
        } else if (copy == null
                && !VolumePinningRule.waits(draft, component.name())
                && draft.copiesOf(component.name()).stream().noneMatch(c -> mayRun(draft, c))) {
            long newest = draft.input.wish().generation();
            draft.put(new CopyDraft(component, target, newest, "chosen; not yet Available"));
        }
    }

    /**
     * Whether a component was stopped in order to move to a cluster that can still take it. That cluster then remains
     * the destination, because capacity is reserved there.
     */
    public static boolean isMoveInProgress(DecisionDraft draft, ComponentSpec desired, ComponentScores scores) {
        String component = desired.name();
        String target = draft.target(component);
        return target != null
                && draft.input.spec().isExclusive()
                && !draft.input.newGeneration()
                && draft.copy(component, target) == null
                && !draft.failuresOf(component).containsKey(target)
                && draft.remainingCapacity.refuses(target, desired) == null
                && scores.candidates().stream().anyMatch(c -> c.cluster().equals(target));
    }

    /**
     * Whether choosing a cluster must wait, because the component must never run twice and an old copy may not have
     * stopped yet. Always false if it has a Serving or Preparing copy. If the wait may be long, marks the component as
     * Pending with the reason.
     */
    public static boolean waits(DecisionDraft draft, String component) {
        List<CopyDraft> copies = List.copyOf(draft.copiesOf(component));
        if (copies.stream().anyMatch(c -> c.is(CopyState.Serving) || c.is(CopyState.Preparing))) {
            return false;
        }
        List<CopyDraft> open = copies.stream().filter(c -> mayRun(draft, c)).toList();
        PendingComponent explanation = draft.pending.get(component);
        if (explanation != null
                && Stream.of(PendingComponent.FENCE_AWAITED, PendingComponent.IN_FORCE, PendingComponent.PAUSED)
                        .anyMatch(explanation::has)) {
            draft.pending.remove(component);
        }
        open.stream()
                .flatMap(c -> awaited(draft, c).stream())
                .findFirst()
                .ifPresent(why -> draft.pending.put(
                        component, new PendingComponent(component, Map.of(PendingComponent.FENCE_AWAITED, 1), why)));
        return !open.isEmpty();
    }

    /**
     * Returns why an old copy that may still be running delays the start of the new copy; empty = the old copy is
     * expected to stop soon.
     */
    private static Optional<String> awaited(DecisionDraft draft, CopyDraft copy) {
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
        if (draft.input.facts().nanos() < over) {
            draft.wakeAt(over);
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
        String unhealthyReason = draft.input.facts().unhealthyReason(copy.cluster);
        if (unhealthyReason != null) {
            return copy.component + " may still run in " + copy.cluster + ": " + unhealthyReason
                    + ", but its agent is heard, so that"
                    + " nothing is sure to stop it there. It starts elsewhere only when " + copy.cluster
                    + " is well again, or is removed as gone for good.";
        }
        String where =
                copy.component + " may still run in " + copy.cluster + ", which is not heard. It starts elsewhere ";
        return over(draft, copy)
                .map(after -> where + after.toSeconds() + " s after the last heartbeat of " + copy.cluster
                        + ": its watchdog has surely stopped it by then.")
                .orElse(where + "only when " + copy.cluster + " returns, or is removed as gone for good: no watchdog"
                        + " is known to stop it there.");
    }

    private static boolean mayRun(DecisionDraft draft, CopyDraft copy) {
        return copy.state.runs() || !isCertainlyStopped(draft, copy);
    }

    /**
     * Whether the cluster has sent no heartbeat for so long that its watchdog must have stopped the copy's pods. If
     * that time has yet to come or to be confirmed, requests another planning step.
     */
    private static boolean isCertainlyStopped(DecisionDraft draft, CopyDraft copy) {
        HeartbeatGap silence = draft.input.facts().silence(copy.cluster);
        Optional<Duration> after = over(draft, copy);
        if (silence == null || after.isEmpty()) {
            return false;
        }
        long over = silence.since() + after.get().toNanos();
        if (draft.input.facts().nanos() < over) {
            draft.wakeAt(over);
        } else if (silence.until() < over) {
            draft.confirmSilence(copy.cluster);
        }
        return silence.until() >= over;
    }

    private static Optional<Duration> over(DecisionDraft draft, CopyDraft copy) {
        HeartbeatGap silence = draft.input.facts().silence(copy.cluster);
        return copy.before == null || silence == null
                ? Optional.empty()
                : FencingDelayCalculator.after(copy.before, silence.last());
    }

    /**
     * Retires a copy in a Lost cluster once that cluster's watchdog has certainly stopped its pods. If the cluster
     * returns first and reports the copy as not Available, the copy becomes Preparing. If the cluster was removed for
     * good, the copy is dropped.
     */
    public static void stranded(DecisionDraft draft, CopyDraft copy) {
        if (EntryPointPlacementRule.isKept(draft, copy)) {
            return; // keep an entry point: it has no pods to stop, and retiring it would lose its address
        }
        if (draft.input.facts().forgotten(copy.cluster)) {
            draft.forget(copy);
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is gone for good");
        } else if (draft.hasHeartbeats(copy)) {
            Copy before = copy.before;
            ObservedCopy observed = before == null ? null : draft.input.seen(before);
            if (observed != null && observed.present() && observed.condition() != CopyCondition.Available) {
                copy.transitionTo(CopyState.Preparing, copy.cluster + " returned, and it is not Available there");
                draft.addCause(DecisionCause.ClusterReturned, copy.cluster + " returned");
            }
        } else if (isCertainlyStopped(draft, copy)) {
            String why = "the watchdog of " + copy.cluster + " has surely stopped it";
            copy.transitionTo(CopyState.Retired, why);
            draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is Lost, and " + why);
        }
    }

    /**
     * Restarts a copy that the cluster's watchdog stopped while the agent was silent, once heartbeats arrive again. The
     * restart needs a new command, because a command from before the silence must not start the copy.
     */
    public static void fenced(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        ObservedCopy observed = before == null || !copy.state.runs() ? null : draft.input.seen(before);
        if (observed != null && observed.condition() == CopyCondition.Fenced && draft.hasHeartbeats(copy)) {
            copy.restart(copy.cluster + " had stopped it while its agent was not heard");
            draft.addCause(
                    DecisionCause.ClusterReturned,
                    copy.component + " was stopped in " + copy.cluster + " and starts again");
        }
    }

    /**
     * Records two values for each running copy of an application that must never run twice: how long its pods take to
     * terminate, and the cluster's newest report at the time of its command. Clears both for other applications.
     */
    public static void recordGrace(DecisionDraft draft) {
        if (draft.input.usableSheet() == null && draft.input.newGeneration()) {
            return;
        }
        boolean exclusive = draft.input.spec().isExclusive();
        for (CopyDraft copy : draft.all()) {
            if (copy.state.runs()) {
                if (!exclusive || copy.changed()) {
                    copy.position = exclusive ? draft.input.facts().lastReportPosition(copy.cluster) : null;
                }
                grace(draft, copy);
            }
        }
    }

    /**
     * Records the termination grace period of an exclusive copy's pods. Until the copy is Available with its newest
     * command, old pods may still run, so the longer of the old and new periods is recorded. If the copy was not
     * exclusive before, the value stays null until then, because the watchdog would not stop the old pods.
     */
    private static void grace(DecisionDraft draft, CopyDraft copy) {
        ComponentSpec component = draft.input.spec().component(copy.component).orElse(null);
        if (!draft.input.spec().isExclusive()) {
            copy.graceSeconds = null;
        } else if (component != null && copy.generation == draft.input.wish().generation()) {
            int grace = PodGracePeriodCalculator.seconds(component);
            boolean inEffect = copy.before == null || draft.confirmed(copy);
            Integer old = copy.graceSeconds;
            copy.graceSeconds = inEffect ? Integer.valueOf(grace) : old == null ? null : Math.max(old, grace);
        }
    }
}
