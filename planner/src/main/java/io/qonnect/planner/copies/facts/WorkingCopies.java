package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningInput;

/** Says which copies answer requests. */
public final class WorkingCopies {
    private WorkingCopies() {}

    /**
     * Whether a copy's last report, even on an earlier command, shows pods that answer requests. Ready pods are enough,
     * because old pods keep answering during a roll-out, and an agent reports Available only some time after the pods
     * are ready.
     */
    public static boolean answers(DecisionDraft draft, CopyDraft copy) {
        PlanningInput input = draft.input;
        ObservedCopy last =
                input.facts().observed(copy.cluster, input.application().component(copy.component));
        if (copy.before == null || last == null || !draft.isReachable(copy) || last.condition() == CopyCondition.Gone) {
            return false;
        }
        boolean replicasUnreported = last.wanted() == 0 && copy.before.wasAvailable();
        return last.condition() == CopyCondition.Available || last.ready() > 0 || replicasUnreported;
    }

    /**
     * Whether a Serving or Draining copy has the component's data and answers requests. It answers if the report on its
     * latest command says Available or shows ready pods. Until that report arrives, it counts as answering if it was
     * Available before the command.
     */
    static boolean works(DecisionDraft draft, CopyDraft copy) {
        return ComponentData.hasData(draft, copy) && worksWithAnyData(draft, copy);
    }

    /**
     * Whether no other copy of the component works. If the given copy has the component's data, other copies without
     * the data are ignored.
     */
    public static boolean hasNoWorkingAlternative(DecisionDraft draft, CopyDraft copy) {
        boolean hasData = ComponentData.hasData(draft, copy);
        return draft.copiesOf(copy.slot()).stream()
                .noneMatch(other -> other != copy && (hasData ? works(draft, other) : worksWithAnyData(draft, other)));
    }

    private static boolean worksWithAnyData(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        boolean serves = copy.is(CopyState.Serving) || copy.is(CopyState.Draining);
        if (before == null || copy.changed() || !serves || !draft.hasHeartbeats(copy)) {
            return false;
        }
        ObservedCopy observed = draft.input.seen(before);
        return observed == null
                ? before.wasAvailable()
                : observed.condition() == CopyCondition.Available || observed.ready() > 0;
    }
}
