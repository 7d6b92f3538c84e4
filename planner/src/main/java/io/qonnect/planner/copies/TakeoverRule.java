package io.qonnect.planner.copies;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;

/**
 * Decides when a Preparing copy may serve: at once if no other copy of the component works. To replace a working copy,
 * it must first be Available without interruption for a while, because a program may start and crash a moment later,
 * and it must have the ways of that copy ({@link NewWayRule}).
 */
final class TakeoverRule {
    private TakeoverRule() {}

    static boolean isDue(DecisionDraft draft, CopyDraft copy) {
        boolean needed = isAlone(draft, copy);
        // ways are judged by the newest wish, which misleads while no copy runs its grouping of objects
        boolean regroups = draft.input.waitsForSheet()
                && draft.objects.all().stream()
                        .anyMatch(entry -> !draft.objects.passedOn(entry).isEmpty());
        boolean lasted = !regroups
                && draft.isTarget(copy)
                && draft.hasLasted(copy, draft.input.limits().steadyFor());
        return needed || (lasted && EntryRule.mayTakeOver(draft, copy) && NewWayRule.mayTakeOver(draft, copy));
    }

    /**
     * Whether a Preparing copy must keep running although another cluster is chosen now: no other copy works, or a
     * serving consumer is still bound to it.
     */
    static boolean mustGoOn(DecisionDraft draft, CopyDraft copy) {
        if (!answers(draft, copy)) {
            return false;
        }
        return isAlone(draft, copy)
                || draft.all().stream()
                        .anyMatch(c -> c.is(CopyState.Serving) && DeadlineRule.boundTo(c, copy) && answers(draft, c));
    }

    /**
     * Lets a Preparing copy serve before it has been Available for long enough. Its successor replaces it like any
     * other copy.
     */
    static void goOn(DecisionDraft draft, CopyDraft copy) {
        copy.become(CopyState.Serving, "its pods answer, and no other copy does until its successor is Available");
        draft.addCause(Cause.CopyReported, copy.component + " answers in " + copy.cluster);
    }

    /**
     * Whether any pods of a copy answer, by its last report, whatever the stamp. A roll-out keeps the old pods, and an
     * agent reports Available only some time after the pods are ready.
     */
    private static boolean answers(DecisionDraft draft, CopyDraft copy) {
        PlanningInput input = draft.input;
        ObservedCopy last =
                input.facts().observed(copy.cluster, input.application().component(copy.component));
        if (copy.before == null || last == null || !draft.reachable(copy) || last.condition() == CopyCondition.Gone) {
            return false;
        }
        boolean unsaid = last.wanted() == 0 && copy.before.wasAvailable();
        return last.condition() == CopyCondition.Available || last.ready() > 0 || unsaid;
    }

    /**
     * Whether a copy answers requests: its last report at its stamp has ready pods, or it was Available before it got a
     * stamp that is not reported yet. A new leader trusts an old report until a newer one arrives.
     */
    static boolean works(DecisionDraft draft, CopyDraft copy) {
        return ClaimRule.hasData(draft, copy) && worksWithAnyData(draft, copy);
    }

    /** Whether no other copy works. One that lacks the component's data counts, if this copy lacks the data too. */
    private static boolean isAlone(DecisionDraft draft, CopyDraft copy) {
        boolean hasData = ClaimRule.hasData(draft, copy);
        return draft.copiesOf(copy.component).stream()
                .noneMatch(other -> other != copy && (hasData ? works(draft, other) : worksWithAnyData(draft, other)));
    }

    private static boolean worksWithAnyData(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        boolean serves = copy.is(CopyState.Serving) || copy.is(CopyState.Draining);
        if (before == null || copy.changed() || !serves || !draft.heard(copy)) {
            return false;
        }
        ObservedCopy seen = draft.input.seen(before);
        return seen == null ? before.wasAvailable() : seen.condition() == CopyCondition.Available || seen.ready() > 0;
    }
}
