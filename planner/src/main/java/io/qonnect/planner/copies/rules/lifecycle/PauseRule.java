package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;

/**
 * Tells the agents whether an application is paused. An outdated copy is left out, because its command cannot be rendered again. It learns of the pause with its next wish.
 */
public final class PauseRule {
    private PauseRule() {}

    public static void apply(DecisionDraft draft) {
        boolean paused = draft.input.pause() != null;
        for (CopyDraft copy : draft.all()) {
            if ((copy.is(CopyState.Serving) || copy.is(CopyState.Preparing)) && !draft.isOutdated(copy)) {
                copy.setPaused(paused);
            }
        }
        Decision current = draft.input.current();
        if (current != null && (current.pause() != null) != paused) {
            draft.addCause(
                    DecisionCause.WishChanged,
                    "an operator has " + (paused ? "paused" : "unpaused") + " the application");
        }
    }
}
