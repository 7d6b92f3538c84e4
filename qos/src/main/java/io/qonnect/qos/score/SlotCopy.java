package io.qonnect.qos.score;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.placement.Placement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a component that is not being removed. It has only what scores and charges depend on, so that most changes
 * of a placement leave it equal.
 *
 * @param replicas the replicas of a site; 0 in a numbered slot, which has those of the wish
 * @param awaited whether the copy is that of a site and does not serve yet. At a site that is offline, this can last for days
 * @param scaled what its pods request, if an autoscaler has changed their number; null = it has not
 */
public record SlotCopy(
        Slot slot,
        String cluster,
        int replicas,
        boolean awaited,
        @Nullable Resources scaled) {
    /** Returns a copy in a numbered slot that runs the pods of its manifests. */
    public static SlotCopy in(Slot slot, String cluster) {
        return new SlotCopy(slot, cluster, 0, false, null);
    }

    /** Returns the copies of a placement that are not being removed. */
    static List<SlotCopy> of(Placement placement) {
        String component = placement.component().component();
        return placement.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .map(copy -> of(
                        new Slot(component, copy.slot()), copy.cluster(), copy.state(), copy.replicas(), copy.scaled()))
                .toList();
    }

    static SlotCopy of(Copy copy) {
        return of(copy.slot(), copy.cluster(), copy.state(), copy.replicas(), copy.scaled());
    }

    private static SlotCopy of(Slot slot, String cluster, CopyState state, int replicas, @Nullable Resources scaled) {
        return new SlotCopy(
                slot, cluster, slot.isSite() ? replicas : 0, slot.isSite() && state == CopyState.Preparing, scaled);
    }
}
