package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.DecisionDraft;

/** Lets one slot of a component move at a time, unless a slot has no choice but to leave. */
public final class SlotMoveGate {
    private SlotMoveGate() {}

    /** Whether a slot may leave a cluster that is being drained: no sibling has an old copy that still works. */
    public static boolean allowsDrain(DecisionDraft draft, Slot slot) {
        return SlotSet.siblingsOf(draft, slot)
                .flatMap(sibling -> draft.copiesOf(sibling).stream())
                .noneMatch(
                        copy -> (copy.is(CopyState.Serving) || copy.is(CopyState.Draining)) && !draft.isTarget(copy));
    }

    /** Whether a slot may move for a better score. During a roll-out none may, so that a failure can only be due to the version. */
    public static boolean allowsOffer(DecisionDraft draft, Slot slot) {
        return allowsDrain(draft, slot) && !draft.slots.isStaged(slot.component());
    }
}
