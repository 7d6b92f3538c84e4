package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;

/**
 * Brings an existing copy in the chosen cluster to the version of its slot. Ordinary and exclusive components start
 * differently, but are renewed alike.
 */
public final class CopyRenewer {
    private CopyRenewer() {}

    /** Updates the copy on the chosen cluster to the version of its slot. A Draining or Retired copy is put back into use. */
    public static void renew(DecisionDraft draft, CopyDraft copy) {
        Slot slot = copy.slot();
        ComponentSpec component = draft.slots.spec(slot);
        String target = copy.cluster;

        boolean renderable = draft.input.usableSheet() != null
                && draft.input.secrets().allows(component, target)
                && (component.data() == null || draft.input.movesData(target));
        Copy before = copy.before;
        if (copy.is(CopyState.Retired) && before != null && before.state() == CopyState.Serving) {
            copy.cancelRetirement("it is wanted again in " + target);
        }
        switch (copy.state()) {
            case Draining -> copy.transitionTo(CopyState.Serving, "it is wanted again in " + target);
            case Retired -> {
                if (renderable && draft.input.facts().state(target).reachable()) {
                    copy.transitionTo(CopyState.Preparing, "it is wanted again in " + target);
                    draft.update(copy);
                }
            }
            case Stranded -> {
                // the cluster returned and the copy is unhealthy: the newest wish may repair it
                boolean newerSpecMayFix =
                        draft.isOutdated(copy) && draft.slots.mayUpdate(slot) && !draft.isDone(copy.slot());
                if (renderable
                        && newerSpecMayFix
                        && draft.hasHeartbeats(copy)
                        && draft.isUnhealthy(copy)
                        && (draft.isNewlyPlaced(slot) || draft.canGrow(copy, component))) {
                    if (!draft.isNewlyPlaced(slot)) {
                        draft.grow(copy, component);
                    }
                    copy.transitionTo(CopyState.Preparing, target + " returned; the newest version is tried there");
                    draft.update(copy);
                }
            }
            case Preparing, Serving, UNKNOWN -> {}
        }
        boolean fitsNowhere = draft.isPending(slot) && !draft.staysForNow(slot);
        // a copy keeps a version that works while another fits nowhere, but never a version that has failed
        boolean kept = copy.is(CopyState.Serving) && fitsNowhere && !draft.slots.isRolledBack(slot);
        boolean bump = renderable && !kept && (!draft.slots.waitsForWave(slot) || catchesUp(draft, copy));
        if (bump && draft.isOutdated(copy) && (copy.is(CopyState.Preparing) || copy.is(CopyState.Serving))) {
            draft.update(copy);
            // record the new wish as the cause only if there is no other cause, such as the failure that
            // made this copy take over
            if (!draft.hasCause()) {
                draft.addCause(
                        DecisionCause.WishChanged,
                        "the spec of generation " + draft.input.wish().generation() + " is newer");
            }
        }
    }

    /** Whether a copy that has missed the baseline, as in a lost cluster, gets it now, because no wave is on its way. */
    private static boolean catchesUp(DecisionDraft draft, CopyDraft copy) {
        Slot slot = copy.slot();
        return !draft.expectsWave(slot)
                && draft.slots.mayUpdate(slot)
                && copy.generation() < draft.slots.generation(slot);
    }
}
