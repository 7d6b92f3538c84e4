package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.model.SimSettings;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Knows for how long each old copy has waited for its callers. Sites are promised that wait only up to the progress deadline. */
final class SiteWaits {
    private final Map<String, Instant> replacedAt = new HashMap<>();

    /** Records a decision as its lead makes it. */
    void decided(Decision after) {
        for (Copy copy : after.copies()) {
            boolean replaced = !CopyTransitionChecker.isChosen(after, copy)
                    && after.copiesOf(copy.slot()).stream()
                            .anyMatch(other ->
                                    other.state() == CopyState.Serving && CopyTransitionChecker.isChosen(after, other));
            if (replaced && copy.state().runs()) {
                replacedAt.putIfAbsent(key(after, copy), after.at());
            } else if (!copy.state().runs()) {
                replacedAt.remove(key(after, copy));
            }
        }
    }

    /** Whether a decision may let an old copy drain without regard to a caller. */
    boolean isOver(Decision after, Copy old, Copy caller) {
        return caller.slot().isSite()
                && !after.at()
                        .isBefore(replacedAt
                                .getOrDefault(key(after, old), after.at())
                                .plus(SimSettings.START_DEADLINE));
    }

    private static String key(Decision decision, Copy copy) {
        return decision.application() + "/" + copy.component() + "/" + copy.cluster();
    }
}
