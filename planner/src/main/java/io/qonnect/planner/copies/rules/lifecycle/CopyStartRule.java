package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.CopyRenewer;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.InitialReplicaCalculator;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import io.qonnect.planner.copies.facts.TakeoverReadiness;
import io.qonnect.planner.copies.facts.UnfinishedWork;

/**
 * Starts a copy on the cluster chosen for each component, or reuses a Draining or Retired copy there. Preparing copies
 * on other clusters are retired, unless no other copy answers requests. While the newest wish fits nowhere, a serving
 * copy keeps its current command.
 */
public final class CopyStartRule {
    private CopyStartRule() {}

    public static void apply(DecisionDraft draft) {
        for (Slot slot : draft.slots.all()) {
            String target = draft.target(slot);
            for (CopyDraft copy : draft.copiesOf(slot)) {
                if (!copy.is(CopyState.Preparing) || copy.cluster.equals(target)) {
                    continue;
                }
                if (TakeoverReadiness.mustKeepRunning(draft, copy)) {
                    draft.promoteToServing(copy);
                } else if (!draft.isIndispensable(copy) && !isHandingOverCronJob(draft, copy)) {
                    copy.transitionTo(CopyState.Retired, retirementReason(draft, copy));
                    draft.addCause(cause(draft, copy), copy.reason());
                }
            }
            if (target != null) {
                startOrRenew(draft, slot, target);
            }
        }
    }

    /**
     * Returns the decision cause for retiring a copy: Deadline if the copy failed, else WishChanged if the wish is new.
     * Otherwise returns the generic CopyReported, because the rule that chose another cluster has already recorded the
     * specific cause.
     */
    private static DecisionCause cause(DecisionDraft draft, CopyDraft copy) {
        if (draft.failures.hasFailed(copy.component, copy.cluster)) {
            return DecisionCause.Deadline;
        }
        return draft.input.newGeneration() ? DecisionCause.WishChanged : DecisionCause.CopyReported;
    }

    private static String retirementReason(DecisionDraft draft, CopyDraft copy) {
        return draft.failures
                .in(copy.component, copy.cluster)
                .map(Failure::message)
                .orElse("its place is no longer wanted");
    }

    private static void startOrRenew(DecisionDraft draft, Slot slot, String target) {
        ComponentSpec component = draft.slots.spec(slot);
        boolean renderable = draft.input.usableSheet() != null;
        CopyDraft copy = draft.copy(component.name(), target);
        boolean needsNoStart = draft.isDone(slot) || ComponentData.waitsForData(draft, component.name());
        if (needsNoStart && (copy == null || copy.is(CopyState.Retired))) {
            return;
        }
        if (copy == null) {
            if (renderable && draft.input.secrets().allows(component, target)) {
                int replicas = InitialReplicaCalculator.replicas(draft, slot);
                draft.start(slot, target, "chosen; not yet Available").resize(component, replicas);
            }
            return;
        }
        CopyRenewer.renew(draft, copy);
    }

    /**
     * Whether an unwanted Preparing copy must stay until it has handed over a CronJob. A Preparing copy normally has
     * only suspended CronJobs and can be removed at once. A CronJob that a new version moved between components is the
     * exception, because that CronJob may be active.
     */
    private static boolean isHandingOverCronJob(DecisionDraft draft, CopyDraft copy) {
        CopyObjects entry = draft.objects.of(copy);
        boolean replaced = draft.target(copy.slot()) != null && !draft.failures.hasFailed(copy.component, copy.cluster);
        return (replaced
                        && entry.inherited().stream().anyMatch(UnfinishedWork::isCronJob)
                        && new UnfinishedWork(draft).hasWork(copy))
                || draft.objects.objectsToHandOver(entry).stream()
                        .anyMatch(id -> UnfinishedWork.isCronJob(id) && ObjectHandovers.isAwaited(draft, entry, id));
    }
}
