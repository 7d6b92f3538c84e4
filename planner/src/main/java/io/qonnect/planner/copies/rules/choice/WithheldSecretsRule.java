package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.WithheldSecrets;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.selection.ExclusionReason;
import java.util.Map;
import java.util.TreeMap;

/**
 * Marks a component as Pending if its data, a hold or its pods keep it in a cluster that must not get its Secrets. A
 * copy there keeps the version that it has.
 */
public final class WithheldSecretsRule {
    private WithheldSecretsRule() {}

    public static void apply(DecisionDraft draft) {
        for (Slot slot : draft.slots.all()) {
            String target = draft.target(slot);
            if (target != null
                    && !draft.isDone(slot)
                    && draft.input.facts().attributes(target).isPresent()) {
                WithheldSecrets.from(draft, slot, target)
                        .ifPresent(refusal -> markPending(draft, slot, target, refusal));
            }
            if (draft.isPending(slot) && ComponentSecrets.hasAny(draft.slots.spec(slot))) {
                draft.triggers.await(AwaitedChange.CLUSTER_ATTRIBUTES);
            }
        }
    }

    /** Adds the reason to those that the component has. Other rules and readers look for their codes. */
    private static void markPending(DecisionDraft draft, Slot slot, String cluster, ExclusionReason refusal) {
        String component = slot.component();
        PendingComponent earlier = draft.pending(slot);
        Map<String, Integer> reasons = new TreeMap<>(earlier == null ? Map.of() : earlier.reasons());
        if (reasons.put(PendingComponent.SECRETS_WITHHELD, 1) == null) {
            String message = "The newest version of " + component + " has Secrets, and is not sent to " + cluster + ". "
                    + refusal.text() + " To send it, allow " + cluster + " for " + component
                    + ", or declare its tier or labels.";
            draft.markPending(new PendingComponent(
                    slot, reasons, earlier == null ? message : message + " Besides, " + earlier.message()));
        }
    }
}
