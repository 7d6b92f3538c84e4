package io.qonnect.qos.score;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.placement.Placement;
import java.util.List;

/**
 * A copy of a component that is not being removed.
 *
 * @param replicas the replicas of a site; 0 in a numbered slot, which has those of the wish
 */
public record SlotCopy(Slot slot, String cluster, int replicas) {
    /** Returns the copies of a placement that are not being removed. */
    public static List<SlotCopy> of(Placement placement) {
        String component = placement.component().component();
        return placement.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .map(copy -> of(new Slot(component, copy.slot()), copy.cluster(), copy.replicas()))
                .toList();
    }

    static SlotCopy of(Slot slot, String cluster, int replicas) {
        return new SlotCopy(slot, cluster, slot.isSite() ? replicas : 0);
    }
}
