package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import java.util.Collections;
import java.util.List;

/**
 * Pins a component to the cluster in which another component has used its claims so far, as when a component is
 * renamed. Listed claims are handed over as objects instead.
 */
public final class DataInheritanceRule {
    private DataInheritanceRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null || !draft.input.spec().followsUse()) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().singleComponents()) {
            draft.all().stream()
                    .filter(donor -> !draft.data.hasHome(component.name()) && passesDataTo(draft, donor, component))
                    .findFirst()
                    .ifPresent(donor -> draft.data.setHome(component.name(), donor.cluster));
        }
    }

    private static boolean passesDataTo(DecisionDraft draft, CopyDraft donor, ComponentSpec component) {
        List<String> data =
                donor.usedClaims().stream().filter(draft.input.spec()::pins).toList();
        boolean served = donor.before != null
                && (donor.before.state() == CopyState.Serving || donor.before.state() == CopyState.Stranded);
        return served
                && !data.isEmpty()
                && !donor.component.equals(component.name())
                && !draft.input.facts().forgotten(donor.cluster)
                && ComponentData.wantsDataIn(component, donor.cluster)
                && draft.copiesOf(Slot.first(component.name())).stream()
                        .noneMatch(own -> own.is(CopyState.Serving) && own.claims())
                && (ComponentData.handsOverCustomResource(draft, donor, component.name())
                        || (donor.generation() < draft.input.wish().generation()
                                && Collections.disjoint(
                                        data, draft.input.claims().outside(donor.component))
                                && !Collections.disjoint(
                                        data, draft.input.claims().outside(component.name()))));
    }
}
