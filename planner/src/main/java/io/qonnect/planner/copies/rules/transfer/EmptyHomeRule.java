package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.input.ObservedCopy;

/**
 * Frees a component that has never served from its first cluster, if no claim there is bound. Only a report that the stopped
 * copy is gone proves that, since a pod could bind a claim until then.
 */
public final class EmptyHomeRule {
    private EmptyHomeRule() {}

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : DataMoves.components(draft)) {
            String name = component.name();
            String home = draft.data.home(name);
            if (home != null && draft.data.status(name).neverServed()) {
                follow(draft, name, home);
            }
        }
    }

    private static void follow(DecisionDraft draft, String name, String home) {
        CopyDraft copy = draft.copy(name, home);
        ObservedCopy observed =
                draft.input.facts().observed(home, draft.input.application().component(name));
        if (copy == null && observed != null && observed.condition() == CopyCondition.Gone && observed.kept() == null) {
            giveUpHome(draft, name, home);
        } else if (copy == null
                || copy.is(CopyState.Serving)
                || copy.is(CopyState.Stranded)
                || DataMoves.refusesToStop(draft, copy)) {
            draft.data.updateStatus(name, status -> status.withNeverServed(false));
        } else if (copy.is(CopyState.Retired) && draft.hasHeartbeats(copy)) {
            draft.settle(copy.slot());
            draft.markPending(
                    copy.slot(),
                    PendingReason.DATA_MOVING,
                    name + " has not started in " + home + ", and may start elsewhere once " + home
                            + " confirms that it has no data");
        }
    }

    private static void giveUpHome(DecisionDraft draft, String name, String home) {
        draft.data.forgetHomes((component, cluster) -> component.equals(name));
        draft.data.updateStatus(name, earlier -> DataStatus.NONE.withFresh(true));
        draft.clearPending(Slot.first(name));
        if (DataMoves.report(draft, name, home).isPresent()) {
            draft.assignDataTask(name, home, DataTask.cleanUp(DataTask.Kind.Discard), "it has no data here");
        }
        draft.addCause(DecisionCause.CopyReported, name + " has no data in " + home + ", and may start anywhere");
    }
}
