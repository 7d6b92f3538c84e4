package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.StartObstacle;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.CopyHistory;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningInput;
import org.jspecify.annotations.Nullable;

/**
 * The evidence that one updated copy gives about a version.
 *
 * @param leftBehind whether the copy's site keeps its pods from running, so that the wave does not wait for it
 * @param failure why the copy has failed or missed its deadline; null = it has done neither
 */
record CopyVerdict(
        CopyDraft copy, boolean leftBehind, @Nullable Failure failure) {

    /**
     * Judges a copy.
     *
     * @param proven whether the version has worked somewhere
     */
    static CopyVerdict of(DecisionDraft draft, CopyDraft copy, boolean proven) {
        Copy before = copy.before;
        PlanningInput input = draft.input;
        ObservedCopy seen = before == null ? null : input.seen(before);
        if (before == null
                || copy.changed()
                || !draft.hasHeartbeats(copy)
                || draft.isConfirmed(copy)
                || (seen != null && !seen.present())) {
            return new CopyVerdict(copy, false, null);
        }
        // check again soon, because the deadline changes with the number of copies that the cluster is starting
        long now = input.facts().nanos();
        long lateAt = input.lateAt(before);
        if (now < lateAt) {
            draft.triggers.wakeAt(Math.min(lateAt, now + input.limits().progressDeadline()));
        }
        Failure late = input.startFailure(before).orElse(null);
        boolean isSite = copy.slot().isSite();
        if (seen == null) {
            return new CopyVerdict(copy, isSite && late != null, late);
        }
        long blipEnds = seen.history().since() + input.limits().blip();
        if (isSite && isFaultOfSite(seen, proven)) {
            return new CopyVerdict(
                    copy,
                    late != null || (seen.history().pausedSince() == null && draft.triggers.hasPassed(blipEnds)),
                    late);
        }
        if (isSite && now < lateAt && startsAgain(input, before, seen)) {
            return new CopyVerdict(copy, false, null);
        }
        return new CopyVerdict(
                copy,
                false,
                late != null
                        ? late
                        : input.breakage(before)
                                .filter(broken -> seen.history().isFlapping() || draft.triggers.hasPassed(blipEnds))
                                .orElse(null));
    }

    /** An obstacle that may be the version's counts against the version where the update has stopped the old pods, since going back would start them again. */
    private static boolean isFaultOfSite(ObservedCopy seen, boolean proven) {
        boolean stoppedByUpdate =
                seen.wanted() > 0 && seen.ready() == 0 && seen.history().breaks() == 0;
        return StartObstacle.of(seen.reason(), seen.text())
                .filter(obstacle -> switch (obstacle) {
                    case Nodes -> true;
                    case Unmet -> !stoppedByUpdate;
                    case Image -> !stoppedByUpdate && proven;
                })
                .isPresent();
    }

    /** Whether pods start anew after an obstacle, an eviction or the site's return. They have their whole start deadline then, unless they crash. */
    private static boolean startsAgain(PlanningInput input, Copy copy, ObservedCopy seen) {
        CopyHistory history = seen.history();
        if (history.obstructed() || ComponentReport.isFault(seen.reason())) {
            return false;
        }
        long returnedAt = input.facts().stateSince(copy.cluster());
        boolean hasReturned = returnedAt > input.clocks().since(copy)
                && history.since() < returnedAt + input.limits().blip();
        boolean isStarting = ComponentReport.STARTING.equals(seen.reason()) || history.pausedSince() != null;
        return history.clearedAt() != null
                || (seen.condition() == CopyCondition.Progressing
                        && !history.isFlapping()
                        && (hasReturned || isStarting));
    }
}
