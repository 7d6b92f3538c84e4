package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.WithheldSecrets;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.selection.ExclusionReason;
import java.util.Map;
import java.util.Optional;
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
                Optional<ExclusionReason> missingKey = draft.input.missingKey(slot.component(), target);
                missingKey.ifPresent(reason -> markPending(
                        draft, slot, reason.code(), reason.text() + " What runs in " + target + " stays as it is."));
                WithheldSecrets.from(draft, slot, target)
                        .filter(refusal -> !missingKey.equals(Optional.of(refusal)))
                        .ifPresent(refusal -> markPending(
                                draft,
                                slot,
                                PendingReason.SECRETS_WITHHELD.code(),
                                withheld(slot.component(), target, refusal)));
            }
            if (draft.isPending(slot) && ComponentSecrets.hasAny(draft.slots.spec(slot))) {
                draft.triggers.await(AwaitedChange.CLUSTER_ATTRIBUTES);
            }
        }
    }

    private static void markPending(DecisionDraft draft, Slot slot, String code, String message) {
        PendingComponent earlier = draft.pending(slot);
        Map<String, Integer> reasons = new TreeMap<>(earlier == null ? Map.of() : earlier.reasons());
        if (reasons.putIfAbsent(code, 1) == null) {
            draft.markPending(PendingComponent.of(
                    slot, reasons, earlier == null ? message : message + " Besides, " + earlier.message()));
        }
    }

    private static String withheld(String component, String cluster, ExclusionReason refusal) {
        return "The newest version of " + component + " has Secrets, and is not sent to " + cluster + ". "
                + refusal.text() + " To send it, allow " + cluster + " for " + component
                + ", or declare its tier or labels.";
    }
}
