package io.qonnect.planner.copies;

import io.qonnect.kb.decision.CopyState;

/**
 * Lets a Draining copy serve again when no other copy of its component does. This rule runs before {@link BindingRule}, so
 * that consumers are bound to that copy by the same decision.
 */
final class TurnBackRule {
    private TurnBackRule() {}

    static void apply(DecisionDraft draft) {
        draft.input.spec().components().forEach(component -> turnBack(draft, component.name()));
    }

    private static void turnBack(DecisionDraft draft, String component) {
        if (draft.copiesOf(component).stream().anyMatch(c -> c.is(CopyState.Serving))) {
            return;
        }
        for (CopyDraft copy : draft.copiesOf(component)) {
            if (copy.is(CopyState.Draining) && draft.reachable(copy) && ClaimRule.hasData(draft, copy)) {
                copy.become(CopyState.Serving, "its successor no longer serves");
                draft.addCause(Cause.ClusterLost, "the successor of " + component + " no longer serves");
                return;
            }
        }
    }
}
