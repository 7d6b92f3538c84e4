package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import java.util.List;
import java.util.Set;

/**
 * Removes an object from its former owner's list once the new owner is Available in the same cluster. Copies of the
 * newest wish are skipped, because their lists are written anew in each step.
 */
public final class TakenObjectRule {
    private TakenObjectRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyObjects entry : draft.objects.all()) {
            CopyDraft copy = draft.copy(entry.component(), entry.cluster());
            List<String> taken = copy != null && draft.runsWantedWish(copy)
                    ? List.of()
                    : draft.objects.objectsToHandOver(entry).stream()
                            .filter(id -> ObjectHandovers.isTaken(draft, entry, id))
                            .toList();
            if (!taken.isEmpty()) {
                draft.objects.put(entry.with(without(entry.listed(), taken), without(entry.held(), taken), Set.of()));
                draft.addCause(DecisionCause.CopyReported, ObjectHandovers.describeHandover(entry));
            }
        }
    }

    private static List<String> without(List<String> ids, List<String> others) {
        return ids.stream().filter(id -> !others.contains(id)).toList();
    }
}
