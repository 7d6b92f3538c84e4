package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.List;

/**
 * Fills in the object lists that decisions of older releases lack. This is possible only for copies of the newest wish,
 * whose manifests are known.
 */
public final class ObjectBackfillRule {
    private ObjectBackfillRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (draft.runsWantedWish(copy) && !draft.objects.knows(copy.component, copy.cluster)) {
                draft.objects.put(new CopyObjects(
                        copy.component,
                        copy.cluster,
                        draft.objects.wantedBy(copy.component),
                        List.of(),
                        List.of(),
                        false));
            }
        }
    }
}
