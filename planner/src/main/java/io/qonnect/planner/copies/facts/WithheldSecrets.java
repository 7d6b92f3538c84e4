package io.qonnect.planner.copies.facts;

import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.selection.ExclusionReason;
import java.util.Optional;

/** Says why the newest wish of a component cannot be sent to a cluster. */
public final class WithheldSecrets {
    private WithheldSecrets() {}

    /** Returns why a cluster does not get a component's Secrets; empty = it may, or its copy runs the newest wish already. */
    public static Optional<ExclusionReason> from(DecisionDraft draft, Slot slot, String cluster) {
        CopyDraft copy = draft.copy(slot.component(), cluster);
        return copy != null && draft.runsWantedWish(copy)
                ? Optional.empty()
                : draft.input.secrets().refusal(draft.slots.spec(slot), cluster);
    }
}
