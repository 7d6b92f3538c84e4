package io.qonnect.planner.copies.rules.data;

import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.input.PlanningContext;

/**
 * Forgets where a component's data is once the cluster is removed for good, the component has no claim that pins it any more, or it is spread.
 */
public final class DataExpiryRule {
    private DataExpiryRule() {}

    public static void apply(DecisionDraft draft) {
        PlanningContext context = draft.input.facts();
        draft.data.forgetKept(kept -> context.forgotten(kept.cluster()));
        draft.data.forgetHomes((component, cluster) -> context.forgotten(cluster)
                || (!ComponentData.isUndecided(draft, component)
                        && (!ComponentData.hasPinningClaims(draft, component)
                                || ComponentData.isSpread(draft, component))));
    }
}
