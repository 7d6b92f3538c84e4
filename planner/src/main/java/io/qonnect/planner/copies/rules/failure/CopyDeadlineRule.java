package io.qonnect.planner.copies.rules.failure;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.FailureCause;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ApplicationFaultDetector;
import io.qonnect.planner.copies.facts.CallReadiness;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.CopyJobs;
import io.qonnect.planner.copies.facts.CopyProxies;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.facts.StuckCopyDetector;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects copies that failed or missed a deadline, and records their cluster as failed, so that the next placement
 * avoids that cluster. The rule checks Preparing copies. It also checks a replacement while the previous copy is still
 * Available, for failures of the replacement itself and of the components that call it. A replacement fails as soon as
 * it is no longer Available, because the previous copy can take over at once. Sites neither fail nor make a move fail.
 */
public final class CopyDeadlineRule {
    private CopyDeadlineRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            Copy before = copy.before;
            if (before == null || copy.changed() || copy.slot().isSite() || DataMoves.lacksPermit(draft, copy)) {
                continue;
            }
            if (copy.is(CopyState.Preparing)) {
                flappingFailure(draft, before)
                        .or(() -> late(draft, before))
                        .or(() -> StuckCopyDetector.failureOf(draft, copy))
                        .or(() -> lostProxy(draft, copy, before))
                        .ifPresentOrElse(
                                failure -> recordFailedStart(draft, copy, failure),
                                () -> checkPaths(draft, copy, before));
            } else if (isReplacement(draft, copy)) {
                checkConsumers(draft, copy);
                checkCallers(draft, copy, before);
            }
        }
        for (CopyDraft copy : draft.all()) {
            Copy before = copy.before;
            // skip a copy that calls a retired copy: it is about to get another address to call, which may repair it
            if (before != null
                    && !copy.changed()
                    && mayFallBack(draft, copy)
                    && !onlyHookFails(draft, copy, before)
                    && !losesProvider(draft, copy)
                    && !hasOnlyAddress(draft, copy)) {
                failureOf(draft, before).ifPresent(failure -> giveUp(draft, copy, failure));
            } else if (before != null && yieldsToReturnedCopy(draft, copy)) {
                late(draft, before).ifPresent(failure -> draft.failures.add(copy.component, copy.cluster, failure));
            }
        }
        draft.all().forEach(copy -> fallBackIfBroken(draft, copy));
    }

    /**
     * Lets another running copy take over from a serving copy that breaks while a newer wish is moving the component to
     * another cluster. The broken copy's cluster is not recorded as failed, because the newest version was not tried
     * there. A copy that may recover stays if it has the only address or a running Job.
     */
    private static void fallBackIfBroken(DecisionDraft draft, CopyDraft copy) {
        CopyDraft target = draft.targetCopy(copy.slot());
        Optional<Failure> breakage =
                copy.before == null || copy.changed() || !copy.is(CopyState.Serving) || draft.isTarget(copy)
                        ? Optional.empty()
                        : draft.input.breakage(copy.before);
        if (breakage.isEmpty() || (target != null && target.is(CopyState.Serving))) {
            return;
        }
        String why = breakage.get().message();
        draft.copiesOf(copy.slot()).stream()
                .filter(c -> c != copy && (c.is(CopyState.Serving) || c.is(CopyState.Draining)))
                .filter(c -> draft.hasReadyPods(c) && ComponentData.hasData(draft, c))
                .filter(c -> !RecentState.mayStillServe(draft, copy)
                        || (RecentState.missingAddress(draft, copy, c).isEmpty()
                                && CopyJobs.running(draft, copy).isEmpty()))
                .findFirst()
                .ifPresent(other -> {
                    if (other.is(CopyState.Draining)) {
                        other.transitionTo(CopyState.Serving, "its successor no longer works");
                    }
                    copy.transitionTo(CopyState.Retired, why);
                    draft.addCause(DecisionCause.CopyReported, why);
                });
    }

    private static void recordFailedStart(DecisionDraft draft, CopyDraft copy, Failure failure) {
        draft.failures.add(copy.component, copy.cluster, failure);
        if (ApplicationFaultDetector.isAtFault(draft, copy)) {
            draft.failures.markAtFault(copy.component);
        }
    }

    /**
     * Fails an Available copy that still lacks a network path at its deadline. Until the deadline, the missing path is
     * recorded as the reason for the copy's state.
     */
    private static void checkPaths(DecisionDraft draft, CopyDraft copy, Copy before) {
        boolean steady = draft.isTarget(copy)
                && !isOutdated(draft, before)
                && draft.hasBeenAvailableFor(copy, draft.input.limits().steadyFor());
        Optional<String> missing = steady ? CallReadiness.missing(draft, copy) : Optional.empty();
        if (missing.isEmpty()) {
            return;
        }
        String waits = "Available, but " + missing.get();
        if (isOverdue(draft, before)) {
            recordFailedStart(draft, copy, givenUp(copy, missing.get()));
        } else if (!waits.equals(copy.reason())) {
            copy.transitionTo(CopyState.Preparing, waits);
            draft.addCause(DecisionCause.CopyReported, copy.component + " in " + copy.cluster + " is " + waits);
        }
    }

    /** Abandons a move if callers have not switched to the new copy by the start deadline, or it has no address. */
    private static void checkCallers(DecisionDraft draft, CopyDraft replacement, Copy before) {
        if (replacement.is(CopyState.Serving)
                && before.state() == CopyState.Serving
                && !isOutdated(draft, before)
                && draft.isConfirmed(replacement)) {
            CallReadiness.notSwitched(draft, replacement)
                    .or(() -> missingAddress(draft, replacement))
                    .filter(why -> isOverdue(draft, before))
                    .ifPresent(why -> giveUp(draft, replacement, givenUp(replacement, why)));
        }
    }

    private static Optional<String> missingAddress(DecisionDraft draft, CopyDraft replacement) {
        return draft.copiesOf(replacement.slot()).stream()
                .filter(old -> old != replacement && old.state().runs())
                .flatMap(old -> RecentState.missingAddress(draft, old, replacement).stream())
                .findFirst();
    }

    /** Whether the start deadline of a copy is over. If not, schedules a planning step. */
    private static boolean isOverdue(DecisionDraft draft, Copy copy) {
        long now = draft.input.facts().nanos();
        long over = draft.input.lateAt(copy);
        if (now < over) {
            draft.triggers.wakeAt(Math.min(over, now + draft.input.limits().progressDeadline()));
        }
        return now >= over;
    }

    /** Gives a move up as soon as a pod runs without its proxy, since that pod answers anybody. */
    private static Optional<Failure> lostProxy(DecisionDraft draft, CopyDraft copy, Copy before) {
        return isOutdated(draft, before) || !draft.isConfirmed(copy)
                ? Optional.empty()
                : CopyProxies.lostProxy(draft, copy)
                        .map(why -> Failure.own("the move to " + copy.cluster + " was given up: " + why));
    }

    private static Failure givenUp(CopyDraft copy, String missing) {
        return Failure.own("the move to " + copy.cluster + " was given up at its start deadline: " + missing);
    }

    private static Optional<Failure> flappingFailure(DecisionDraft draft, Copy copy) {
        ObservedCopy observed = draft.input.seen(copy);
        boolean failsRepeatedly = observed != null && observed.history().isFlapping();
        return failsRepeatedly ? breakage(draft, copy) : Optional.empty();
    }

    /** Returns why a copy failed to start or broke later. */
    private static Optional<Failure> failureOf(DecisionDraft draft, Copy copy) {
        return late(draft, copy).or(() -> breakage(draft, copy));
    }

    private static Optional<Failure> breakage(DecisionDraft draft, Copy copy) {
        return isOutdated(draft, copy) ? Optional.empty() : draft.input.breakage(copy);
    }

    /**
     * Returns why a copy counts as failed; empty = the copy has not failed. A copy of an earlier wish never counts as
     * failed, because its failure says nothing about the newest version.
     */
    private static Optional<Failure> late(DecisionDraft draft, Copy copy) {
        if (isOutdated(draft, copy)) {
            return Optional.empty();
        }
        Optional<Failure> failure = draft.input.startFailure(copy);
        ObservedCopy observed = draft.input.seen(copy);
        // an Available copy is never late, even if its cluster is silent just now
        if (failure.isEmpty() && (observed == null || observed.condition() != CopyCondition.Available)) {
            // check again soon, because the deadline changes with the number of copies that the cluster is starting
            long soon = draft.input.facts().nanos() + draft.input.limits().progressDeadline();
            draft.triggers.wakeAt(Math.min(draft.input.lateAt(copy), soon));
        }
        return failure;
    }

    /**
     * Whether the copy is the serving destination of a move that can still be undone: the previous copy is still
     * Available, and the component's data is not in another cluster than that copy.
     */
    private static boolean isReplacement(DecisionDraft draft, CopyDraft copy) {
        return replaces(draft, copy, draft::isConfirmed);
    }

    /**
     * Whether the move to the given copy can be undone. Normally the previous copy must be Available. If the given copy
     * has no ready pod, one ready pod of the previous copy is enough.
     */
    private static boolean mayFallBack(DecisionDraft draft, CopyDraft copy) {
        return isReplacement(draft, copy) || (!draft.hasReadyPods(copy) && replaces(draft, copy, draft::hasReadyPods));
    }

    private static boolean replaces(DecisionDraft draft, CopyDraft copy, Predicate<CopyDraft> works) {
        return copy.is(CopyState.Serving)
                && draft.isTarget(copy)
                && draft.copiesOf(copy.slot()).stream()
                        .filter(c -> c != copy && (c.is(CopyState.Serving) || c.is(CopyState.Draining)))
                        .filter(c -> ComponentData.hasData(draft, c))
                        .anyMatch(works);
    }

    /**
     * Whether a serving copy loses its slot in this step to a copy whose lost cluster has returned. That happens because the
     * serving copy fails, and without a record of the failure the slot could choose that copy again.
     */
    private static boolean yieldsToReturnedCopy(DecisionDraft draft, CopyDraft copy) {
        CopyDraft target = draft.targetCopy(copy.slot());
        ClusterChoice choice = draft.choice(copy.slot());
        boolean hasReturned = target != null
                && target.is(CopyState.Serving)
                && target.before != null
                && target.before.state() == CopyState.Stranded;
        return hasReturned
                && copy != target
                && copy.is(CopyState.Serving)
                && choice != null
                && copy.cluster.equals(choice.previous());
    }

    /** Whether a copy that may recover has an address, and the copies that could take over from it have none. */
    private static boolean hasOnlyAddress(DecisionDraft draft, CopyDraft copy) {
        return RecentState.mayStillServe(draft, copy)
                && draft.copiesOf(copy.slot()).stream()
                        .filter(other -> other != copy && (other.is(CopyState.Serving) || other.is(CopyState.Draining)))
                        .allMatch(other ->
                                RecentState.missingAddress(draft, copy, other).isPresent());
    }

    /** Whether a copy serves beside a failed hook. Undoing its move would only repeat the hook. */
    private static boolean onlyHookFails(DecisionDraft draft, CopyDraft copy, Copy before) {
        ObservedCopy seen = draft.input.seen(before);
        return seen != null && ComponentReport.HOOK_FAILED.equals(seen.reason()) && draft.hasReadyPods(copy);
    }

    private static boolean losesProvider(DecisionDraft draft, CopyDraft consumer) {
        return draft.all().stream().anyMatch(c -> c.is(CopyState.Retired) && consumer.isBoundTo(c));
    }

    private static void giveUp(DecisionDraft draft, CopyDraft replacement, Failure failure) {
        draft.failures.add(replacement.component, replacement.cluster, failure);
        replacement.transitionTo(CopyState.Retired, failure.message());
        draft.addCause(DecisionCause.Deadline, failure.message());
    }

    /** Abandons the move to {@code replacement} if a copy that calls it was Available before and is failing now. */
    private static void checkConsumers(DecisionDraft draft, CopyDraft replacement) {
        for (CopyDraft consumer : draft.all()) {
            Copy before = consumer.before;
            if (before == null
                    || consumer.slot().isSite()
                    || consumer.changed()
                    || !before.wasAvailable()
                    || !(consumer.is(CopyState.Serving) || consumer.is(CopyState.Preparing))
                    || !draft.isReachable(consumer)
                    || !consumer.isBoundTo(replacement)) {
                continue;
            }
            // If the caller has just moved too, blame the called copy only if the caller fails to start. If the caller
            // breaks later, its own move can be rolled back instead.
            Optional<Failure> failure = isReplacement(draft, consumer) ? late(draft, before) : failureOf(draft, before);
            if (failure.isPresent()) {
                giveUp(
                        draft,
                        replacement,
                        new Failure(
                                FailureCause.ofCaller(consumer.component, consumer.cluster),
                                consumer.component + " in " + consumer.cluster + " failed by the move: "
                                        + failure.get().message()));
                return;
            }
        }
    }

    private static boolean isOutdated(DecisionDraft draft, Copy copy) {
        CopyDraft now = draft.copy(copy.component(), copy.cluster());
        Slot slot = now == null ? copy.slot() : now.slot();
        return copy.generation() != draft.slots.generation(slot) || draft.expectsWave(slot);
    }
}
