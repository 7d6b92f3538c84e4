package io.qonnect.planner.copies.rules.jobs;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.CopyJobs;
import io.qonnect.planner.copies.input.ObservedCopy;

/**
 * Keeps completed Jobs from running again. A component whose Jobs are all complete is neither moved to a better cluster
 * nor given new addresses for the components that it calls. If its cluster is Lost, the component waits for the cluster
 * to return, because the results exist nowhere else. If all copies must leave the cluster, the completed copy is
 * removed without a replacement. A replaced copy drains for its grace as usual. A copy with volume claims is kept,
 * because the claims may hold the results. Only a wish with other manifests starts the component again.
 */
public final class CompletedJobRule {
    private CompletedJobRule() {}

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().singleComponents()) {
            ClusterChoice choice = draft.choice(Slot.first(component.name()));
            // a component with hooks has work to do in every upgrade
            if (choice == null || !component.hookJobs().isEmpty()) {
                continue;
            }
            if (choice.done() != null && !mayAwaitHooks(draft) && !choice.done().equals(manifests(draft, component))) {
                // within one version, the manifests differ only if their Secrets were sealed or opened
                boolean restated = !draft.input.newGeneration() && !hooksHaveReleased(draft);
                draft.setChoice(choice.withDone(restated ? manifests(draft, component) : null));
                if (restated) {
                    draft.addCause(
                            DecisionCause.CopyReported,
                            "the Secrets of " + component.name() + " are stored in another form");
                }
            } else if (choice.done() == null && isComplete(draft, component)) {
                draft.setChoice(choice.withDone(manifests(draft, component)));
                draft.addCause(
                        DecisionCause.CopyReported, component.name() + " has done its work in " + choice.cluster());
            }
            if (draft.isDone(Slot.first(component.name()))) {
                draft.clearPending(Slot.first(component.name()));
                draft.copiesOf(Slot.first(component.name())).forEach(copy -> leaveIfRequired(draft, copy));
            }
        }
    }

    /**
     * Whether the component is reported complete at its chosen cluster, with the Jobs of the newest wish. The report
     * counts even if a new wish or the loss of the cluster arrives in the same step.
     */
    private static boolean isComplete(DecisionDraft draft, ComponentSpec component) {
        CopyDraft copy = draft.targetCopy(Slot.first(component.name()));
        ObservedCopy observed = copy == null || copy.before == null ? null : draft.input.seen(copy.before);
        if (copy == null
                || observed == null
                || !observed.completed()
                || observed.condition() != CopyCondition.Available
                || !(copy.is(CopyState.Serving) || copy.is(CopyState.Stranded))) {
            return false;
        }
        return copy.generation() == draft.input.wish().generation()
                || (draft.awaitsUpgradeHooks() && copy.generation() == draft.slots.generation(copy.slot()))
                || CopyJobs.hasDoneAllWanted(draft, copy);
    }

    /** Whether it is still open if hooks hold the newest wish back. That is decided when its scores arrive. */
    private static boolean mayAwaitHooks(DecisionDraft draft) {
        return draft.input.waitsForSheet() && draft.input.spec().ordersHooks();
    }

    /** Whether the hooks before an upgrade end in this step, so that the newest wish takes effect only now. */
    private static boolean hooksHaveReleased(DecisionDraft draft) {
        Decision current = draft.input.current();
        HookRun before = current == null ? null : current.hooks();
        return before != null && before.stage() == HookStage.PreUpgrade && !draft.awaitsUpgradeHooks();
    }

    private static void leaveIfRequired(DecisionDraft draft, CopyDraft copy) {

        if (copy.is(CopyState.Stranded)) {
            if (draft.input.facts().forgotten(copy.cluster)) {
                draft.forget(copy);
                draft.addCause(DecisionCause.ClusterLost, copy.cluster + " is gone for good");
            }
        } else if (copy.state().runs()) {
            draft.input
                    .facts()
                    .leaving(copy.cluster)
                    .ifPresent(drain -> leaveDrainedCluster(draft, copy, drain.text()));
        }
    }

    private static void leaveDrainedCluster(DecisionDraft draft, CopyDraft copy, String leaving) {
        if (draft.isTarget(copy) && ComponentData.hasPinningClaims(draft, copy.component)) {
            draft.allowStay(copy.slot());
            draft.markPending(
                    copy.slot(),
                    PendingReason.DATA_KEPT,
                    leaving + "; " + copy.component + " has done its work there, and its PVCs may hold the"
                            + " results: it stays until its spec changes or is deleted");
        } else if (!copy.is(CopyState.Draining)) {
            copy.transitionTo(CopyState.Retired, leaving + ", and its work is done");
            draft.addCause(DecisionCause.ClusterDrained, leaving);
        }
    }

    /** Returns the hash of a component's objects. They are those of the old version while hooks hold an upgrade back. */
    private static String manifests(DecisionDraft draft, ComponentSpec newest) {
        return CopyJobs.hashOfObjects(
                draft.awaitsUpgradeHooks() ? draft.slots.spec(Slot.first(newest.name())) : newest);
    }
}
