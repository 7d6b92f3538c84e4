package io.qonnect.planner.copies.rules.entry;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.WithheldSecrets;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps users connected while an entry (Ingresses, routes and load balancers) moves to another cluster. Only one copy
 * is visible to external-dns. The old copy forwards calls for as long as users may have cached its address.
 */
public final class EntryOverlapRule {
    private EntryOverlapRule() {}

    /**
     * Chooses the copy of each entry whose address external-dns publishes, and hides the other copies. A serving copy
     * is preferred, then the copy in the chosen cluster.
     */
    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return;
        }
        for (Slot slot : draft.slots.numbered()) {
            ComponentSpec component = draft.slots.spec(slot);
            if (component.entry() != null && !draft.input.spec().isExclusive()) {
                draft.copiesOf(slot).forEach(copy -> drainAfterLoss(draft, copy));
            }
            List<CopyDraft> copies = draft.copiesOf(slot).stream()
                    .filter(copy -> copy.state().runs() && !copy.is(CopyState.Stranded))
                    .sorted(Comparator.comparing((CopyDraft copy) -> !copy.is(CopyState.Serving))
                            .thenComparing(copy -> !draft.isTarget(copy)))
                    .toList();
            for (CopyDraft copy : copies) {
                announce(draft, copy, component.entry() == null || (copy == copies.get(0) && mayAnnounce(draft, copy)));
            }
        }
    }

    /**
     * Sets a replaced entry in a Lost cluster to Draining instead of Retired. If only the cluster's agent was down, the
     * old entry never stopped claiming the DNS name, so users may still reach it when the agent returns.
     */
    private static void drainAfterLoss(DecisionDraft draft, CopyDraft copy) {
        if (copy.is(CopyState.Retired)
                && copy.before != null
                && copy.before.state() == CopyState.Stranded
                && !draft.input.facts().forgotten(copy.cluster)) {
            copy.cancelRetirement(copy.before.reason());
            copy.transitionTo(
                    CopyState.Draining, "it is replaced, and passes calls on if " + copy.cluster + " returns");
        }
    }

    /**
     * Whether external-dns may point the entry's DNS name to this copy. In a failover, the name moves only once the new
     * pods serve. Until then the old entry may still work, because a cluster counts as Lost even if only its agent is
     * silent.
     */
    private static boolean mayAnnounce(DecisionDraft draft, CopyDraft copy) {
        boolean hasName = copy.before != null
                && !copy.before.unannounced()
                && copy.before.state().runs();
        return hasName || draft.copiesOf(copy.slot()).size() == 1 || Entries.mayTakeOver(draft, copy);
    }

    private static void announce(DecisionDraft draft, CopyDraft copy, boolean announced) {
        if (copy.unannounced() == announced) {
            copy.setUnannounced(!announced);
            // An entry has no pods, so the newest wish restarts nothing. A cluster that must not get the Secrets of
            // that wish gets its last command again.
            if (WithheldSecrets.from(draft, copy.slot(), copy.cluster).isEmpty()) {
                draft.update(copy);
            }
        }
    }
}
