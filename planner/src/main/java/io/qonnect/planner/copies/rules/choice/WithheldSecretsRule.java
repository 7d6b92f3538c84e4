package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.PendingComponent;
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
        for (ComponentSpec component : draft.input.spec().components()) {
            String name = component.name();
            String target = draft.target(name);
            if (target != null
                    && !draft.isDone(name)
                    && draft.input.facts().attributes(target).isPresent()) {
                WithheldSecrets.from(draft, name, target)
                        .ifPresent(refusal -> markPending(draft, name, target, refusal));
            }
            if (draft.isPending(name) && ComponentSecrets.hasAny(component)) {
                draft.triggers.await(AwaitedChange.CLUSTER_ATTRIBUTES);
            }
        }
    }

    /** Adds the reason to those that the component has. Other rules and readers look for their codes. */
    private static void markPending(DecisionDraft draft, String component, String cluster, ExclusionReason refusal) {
        PendingComponent earlier = draft.pending(component);
        Map<String, Integer> reasons = new TreeMap<>(earlier == null ? Map.of() : earlier.reasons());
        if (reasons.put(PendingComponent.SECRETS_WITHHELD, 1) == null) {
            String message = "The newest version of " + component + " has Secrets, and is not sent to " + cluster + ". "
                    + refusal.text() + " To send it, allow " + cluster + " for " + component
                    + ", or declare its tier or labels.";
            draft.markPending(new PendingComponent(
                    component, reasons, earlier == null ? message : message + " Besides, " + earlier.message()));
        }
    }
}
