package io.qonnect.planner.copies.rules;

import io.qonnect.planner.copies.draft.DecisionDraft;

/**
 * One step in planning an application. A rule reads facts and changes the draft. What a rule leaves in the draft is all
 * that later rules learn from it.
 *
 * <p>The planner runs again after each decision, so a rule must change nothing when the draft already is as the rule
 * wants it.
 */
@FunctionalInterface
public interface PlanningRule {
    void apply(DecisionDraft draft);
}
