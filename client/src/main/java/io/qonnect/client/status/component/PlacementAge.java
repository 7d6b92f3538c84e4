package io.qonnect.client.status.component;

import io.qonnect.kb.decision.Decision;
import java.time.Instant;

/** Tells a component that ran before the newest version from one that the version has brought. */
public final class PlacementAge {
    private PlacementAge() {}

    /**
     * Whether some slot of a component had its cluster before the newest version. A site records no move, so its copy must tell.
     *
     * @param accepted when the newest version was accepted
     */
    public static boolean predatesNewestVersion(Decision decision, String component, Instant accepted) {
        return SlotPlace.numberedSlots(decision, component).stream()
                        .anyMatch(slot -> decision.lastMove(slot).at().isBefore(accepted))
                || decision.copiesOf(component).stream()
                        .anyMatch(copy -> copy.slot().isSite()
                                && (copy.wasAvailable() || copy.generation() < decision.generation()));
    }
}
