package io.qonnect.planner.copies.facts;

import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.selection.ExclusionReason;
import java.util.Optional;

/** Says why the newest wish of a component cannot be sent to a cluster. */
public final class WithheldSecrets {
    private WithheldSecrets() {}

    /** Returns why a cluster does not get a component's Secrets; empty = it may, or its copy runs the newest wish already. */
    public static Optional<ExclusionReason> from(DecisionDraft draft, String component, String cluster) {
        CopyDraft copy = draft.copy(component, cluster);
        return copy != null && draft.runsNewestWish(copy)
                ? Optional.empty()
                : draft.input
                        .spec()
                        .component(component)
                        .flatMap(spec -> draft.input.secrets().refusal(spec, cluster));
    }
}
