package io.qonnect.planner.copies.lifecycle;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.data.ObjectHandoverCheck;
import io.qonnect.planner.copies.data.VolumePinningRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.InitialReplicaCalculator;
import io.qonnect.planner.copies.jobs.CronJobRule;

/**
 * Starts a copy on the cluster chosen for each component, or reuses a Draining or Retired copy there. Preparing copies
 * on other clusters are retired, unless no other copy answers requests. While the newest application version fits
 * nowhere, a serving copy keeps its current command.
 */
public final class CopyStartRule {
    private CopyStartRule() {}

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            String target = draft.target(component.name());
            for (CopyDraft copy : draft.copiesOf(component.name())) {
                if (!copy.is(CopyState.Preparing) || copy.cluster.equals(target)) {
                    continue;
                }
                if (CopyPromotionRule.mustKeepRunning(draft, copy)) {
                    CopyPromotionRule.promoteToServing(draft, copy);
                } else if (!ObjectHandoverCheck.isIndispensable(draft, copy)
                        && !new CronJobRule(draft).isHandingOver(copy)) {
                    copy.transitionTo(CopyState.Retired, retirementReason(draft, copy));
                    draft.addCause(cause(draft, copy), copy.reason);
                }
            }
            if (target != null) {
                run(draft, component, target);
            }
        }
    }

    /**
     * Returns the decision cause for retiring a copy: Deadline if the copy failed, else WishChanged if the application
     * spec is new. Otherwise returns the generic CopyReported, because the rule that chose another cluster has already
     * recorded the specific cause.
     */
    private static DecisionCause cause(DecisionDraft draft, CopyDraft copy) {
        if (draft.failuresOf(copy.component).containsKey(copy.cluster)) {
            return DecisionCause.Deadline;
        }
        return draft.input.newGeneration() ? DecisionCause.WishChanged : DecisionCause.CopyReported;
    }

    private static String retirementReason(DecisionDraft draft, CopyDraft copy) {
        String failure = draft.failuresOf(copy.component).get(copy.cluster);
        return failure != null ? failure : "its place is no longer wanted";
    }

    private static void run(DecisionDraft draft, ComponentSpec component, String target) {
        long newest = draft.input.wish().generation();
        boolean renderable = draft.input.usableSheet() != null;
        CopyDraft copy = draft.copy(component.name(), target);
        boolean needsNoStart = draft.isDone(component.name()) || VolumePinningRule.waits(draft, component.name());
        if (needsNoStart && (copy == null || copy.is(CopyState.Retired))) {
            return;
        }
        if (copy == null) {
            if (renderable) {
                int replicas = InitialReplicaCalculator.replicas(draft, component);
                draft.put(new CopyDraft(component, replicas, target, newest, "chosen; not yet Available"));
            }
            return;
        }
        renew(draft, component, copy);
    }

    /**
     * Updates the copy on the chosen cluster to the newest application version. A Draining or Retired copy is put back
     * into use.
     */
    public static void renew(DecisionDraft draft, ComponentSpec component, CopyDraft copy) {
        String target = copy.cluster;
        long newest = draft.input.wish().generation();
        boolean renderable = draft.input.usableSheet() != null;
        Copy before = copy.before;
        if (copy.is(CopyState.Retired) && before != null && before.state() == CopyState.Serving) {
            // an earlier rule retired the copy in this same planning step, so no stop command was sent and the copy
            // still runs
            copy.transitionTo(CopyState.Serving, "it is wanted again in " + target);
        }
        switch (copy.state) {
            case Draining -> copy.transitionTo(CopyState.Serving, "it is wanted again in " + target);
            case Retired -> {
                if (renderable && draft.input.facts().state(target).reachable()) {
                    copy.transitionTo(CopyState.Preparing, "it is wanted again in " + target);
                    copy.updateTo(component, newest);
                }
            }
            case Stranded -> {
                // the cluster returned and the copy is unhealthy: the newest application version may repair it
                boolean newerSpecMayFix = copy.generation < newest && !draft.isDone(copy.component);
                if (renderable
                        && newerSpecMayFix
                        && draft.hasHeartbeats(copy)
                        && draft.isUnhealthy(copy)
                        && grows(draft, component, copy)) {
                    copy.transitionTo(CopyState.Preparing, target + " returned; the newest wish is tried there");
                    copy.updateTo(component, newest);
                }
            }
            case Preparing, Serving, UNKNOWN -> {}
        }
        boolean fitsNowhere = draft.pending.containsKey(component.name()) && !draft.staysForNow(component.name());
        boolean kept = copy.is(CopyState.Serving) && fitsNowhere;
        boolean bump = renderable && !kept;
        if (bump && copy.generation < newest && (copy.is(CopyState.Preparing) || copy.is(CopyState.Serving))) {
            copy.updateTo(component, newest);
            // record the new application version as the cause only if there is no other cause, such as the failure that
            // made this copy take over
            if (draft.causes().isEmpty()) {
                draft.addCause(DecisionCause.WishChanged, "the wish of generation " + newest + " is newer");
            }
        }
    }

    /**
     * Reserves the capacity that the copy needs to grow to its new request. Returns whether the cluster had that
     * capacity.
     */
    private static boolean grows(DecisionDraft draft, ComponentSpec component, CopyDraft copy) {
        return draft.newlyPlaced.contains(component.name()) || draft.grow(copy, component);
    }
}
