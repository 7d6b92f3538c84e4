package io.qonnect.planner.copies.rules.servicelevel;

import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.DecisionDraft;

/**
 * Records the outcome of each move that was requested for a service level: the new cluster, or that the component
 * stays.
 */
public final class TrialOutcomeRule {
    private TrialOutcomeRule() {}

    public static void apply(DecisionDraft draft) {
        draft.trials.requests().forEach((component, request) -> {
            String target = draft.target(Slot.first(component));
            draft.trials.record(
                    component, request.outcome().apply(request.cluster().equals(target) ? null : target));
        });
    }
}
