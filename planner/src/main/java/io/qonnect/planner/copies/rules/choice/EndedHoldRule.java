package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.MoveHold;

/**
 * Stops saying that a component waits for a {@link MoveHold} once that hold has ended. Choosing a cluster replaces the
 * reason too, but no cluster is chosen while the scores of a new version are awaited.
 */
public final class EndedHoldRule {
    private EndedHoldRule() {}

    public static void apply(DecisionDraft draft) {
        for (PendingComponent pending : draft.allPending()) {
            if (MoveHold.isNamedBy(pending) && !isHeldAsSaid(draft, pending)) {
                draft.clearPending(pending.slot());
            }
        }
    }

    private static boolean isHeldAsSaid(DecisionDraft draft, PendingComponent pending) {
        return MoveHold.of(draft, draft.targetCopy(pending.slot()))
                .filter(hold -> pending.has(hold.reason()))
                .isPresent();
    }
}
