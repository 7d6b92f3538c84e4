package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;

/**
 * Brings an existing copy in the chosen cluster to the newest wish. Ordinary and exclusive components start
 * differently, but are renewed alike.
 */
public final class CopyRenewer {
    private CopyRenewer() {}

    /** Updates the copy on the chosen cluster to the newest wish. A Draining or Retired copy is put back into use. */
    public static void renew(DecisionDraft draft, ComponentSpec component, CopyDraft copy) {
        String target = copy.cluster;
        long newest = draft.input.wish().generation();
        boolean renderable =
                draft.input.usableSheet() != null && draft.input.secrets().allows(component, target);
        Copy before = copy.before;
        if (copy.is(CopyState.Retired) && before != null && before.state() == CopyState.Serving) {
            copy.cancelRetirement("it is wanted again in " + target);
        }
        switch (copy.state()) {
            case Draining -> copy.transitionTo(CopyState.Serving, "it is wanted again in " + target);
            case Retired -> {
                if (renderable && draft.input.facts().state(target).reachable()) {
                    copy.transitionTo(CopyState.Preparing, "it is wanted again in " + target);
                    copy.updateTo(component, newest);
                }
            }
            case Stranded -> {
                // the cluster returned and the copy is unhealthy: the newest wish may repair it
                boolean newerSpecMayFix = copy.generation() < newest && !draft.isDone(copy.component);
                if (renderable
                        && newerSpecMayFix
                        && draft.hasHeartbeats(copy)
                        && draft.isUnhealthy(copy)
                        && (draft.isNewlyPlaced(component.name()) || draft.canGrow(copy, component))) {
                    if (!draft.isNewlyPlaced(component.name())) {
                        draft.grow(copy, component);
                    }
                    copy.transitionTo(CopyState.Preparing, target + " returned; the newest wish is tried there");
                    copy.updateTo(component, newest);
                }
            }
            case Preparing, Serving, UNKNOWN -> {}
        }
        boolean fitsNowhere = draft.isPending(component.name()) && !draft.staysForNow(component.name());
        boolean kept = copy.is(CopyState.Serving) && fitsNowhere;
        boolean bump = renderable && !kept;
        if (bump && copy.generation() < newest && (copy.is(CopyState.Preparing) || copy.is(CopyState.Serving))) {
            copy.updateTo(component, newest);
            // record the new wish as the cause only if there is no other cause, such as the failure that
            // made this copy take over
            if (!draft.hasCause()) {
                draft.addCause(DecisionCause.WishChanged, "the wish of generation " + newest + " is newer");
            }
        }
    }
}
