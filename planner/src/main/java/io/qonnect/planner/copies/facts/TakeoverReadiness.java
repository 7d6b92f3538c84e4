package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;

/**
 * Says when a Preparing copy may serve. If no other copy of the component works, the new copy need not wait. To replace
 * a working copy, the new copy must first be Available without interruption for a while, because a program may start
 * and crash a moment later. The new copy must also have all network paths of the old copy ({@link CallReadiness}).
 */
public final class TakeoverReadiness {
    private TakeoverReadiness() {}

    public static boolean isDue(DecisionDraft draft, CopyDraft copy) {
        boolean needed = isNeededAtOnce(draft, copy);
        // Delay the takeover while a new wish that moves objects between components waits for its score
        // sheet. The check of network paths uses the newest version, which does not match the running copies yet.
        boolean regroups = draft.input.waitsForSheet()
                && draft.objects.all().stream()
                        .anyMatch(
                                entry -> !draft.objects.objectsToHandOver(entry).isEmpty());
        boolean lasted = !regroups
                && draft.isTarget(copy)
                && draft.hasBeenAvailableFor(copy, draft.input.limits().steadyFor());
        return needed || (lasted && hasAllPaths(draft, copy));
    }

    /** Whether no other copy works, in any slot. An old copy that has only just failed may recover, so the new copy is then needed
     * only if it has all paths.
     */
    private static boolean isNeededAtOnce(DecisionDraft draft, CopyDraft copy) {
        return WorkingCopies.hasNoWorkingAlternative(draft, copy)
                && SlotSet.workingSiblings(draft, copy).findAny().isEmpty()
                && (!hasRecoverableAlternative(draft, copy) || hasAllPaths(draft, copy));
    }

    private static boolean hasAllPaths(DecisionDraft draft, CopyDraft copy) {
        return Entries.mayTakeOver(draft, copy) && CallReadiness.mayTakeOver(draft, copy);
    }

    private static boolean hasRecoverableAlternative(DecisionDraft draft, CopyDraft copy) {
        return draft.copiesOf(copy.slot()).stream()
                .anyMatch(other -> other != copy && RecentState.mayStillServe(draft, other));
    }

    /**
     * Whether a Preparing copy is already in use, so that it must keep running even if another cluster is chosen. Its
     * pods must answer requests, and either no other copy works or a serving component calls this copy.
     */
    public static boolean mustKeepRunning(DecisionDraft draft, CopyDraft copy) {
        if (!WorkingCopies.answers(draft, copy)) {
            return false;
        }
        return isNeededAtOnce(draft, copy)
                || draft.all().stream()
                        .anyMatch(c -> c.is(CopyState.Serving) && c.isBoundTo(copy) && WorkingCopies.answers(draft, c));
    }
}
