package io.qonnect.planner.copies.choice;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;

/**
 * Stops saying that a component waits for a pause or for what is in force, once its cluster is lost. Choosing a cluster
 * replaces that reason too, but no cluster is chosen while the scores of a new version are awaited.
 */
public final class EndedHoldRule {
    private EndedHoldRule() {}

    public static void apply(DecisionDraft draft) {
        draft.pending.values().removeIf(pending -> {
            CopyDraft copy = draft.targetCopy(pending.component());
            return copy != null
                    && copy.is(CopyState.Stranded)
                    && (pending.has(PendingComponent.PAUSED) || pending.has(PendingComponent.IN_FORCE));
        });
    }
}
