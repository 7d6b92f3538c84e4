package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Rolls a move back by letting a Draining copy serve again. This happens when no other copy of the component serves. It
 * also happens when the successor was given up and none of the remaining Serving copies is Available.
 */
public final class MoveRollbackRule {
    private MoveRollbackRule() {}

    public static void apply(DecisionDraft draft) {
        draft.slots.numbered().forEach(slot -> rollBack(draft, slot));
    }

    private static void rollBack(DecisionDraft draft, Slot slot) {
        Collection<CopyDraft> copies = draft.copiesOf(slot);
        List<CopyDraft> serving =
                copies.stream().filter(c -> c.is(CopyState.Serving)).toList();
        boolean needsOne = serving.isEmpty()
                || (copies.stream().anyMatch(MoveRollbackRule::isGivenUp)
                        && serving.stream().noneMatch(c -> isAvailable(draft, c)));
        if (!needsOne) {
            return;
        }
        copies.stream()
                .filter(c -> c.is(CopyState.Draining) && draft.isReachable(c) && ComponentData.hasData(draft, c))
                .filter(c -> serving.isEmpty() || isAvailable(draft, c))
                .min(Comparator.comparing(c -> !isAvailable(draft, c)))
                .ifPresent(copy -> {
                    copy.transitionTo(CopyState.Serving, "its successor no longer serves");
                    draft.addCause(
                            DecisionCause.ClusterLost, "the successor of " + slot.component() + " no longer serves");
                });
    }

    private static boolean isGivenUp(CopyDraft copy) {
        return copy.is(CopyState.Retired) && copy.before != null && copy.before.state() == CopyState.Serving;
    }

    private static boolean isAvailable(DecisionDraft draft, CopyDraft copy) {
        return copy.before != null && draft.input.lastAvailable(copy.before);
    }
}
