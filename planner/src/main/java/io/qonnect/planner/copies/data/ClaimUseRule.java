package io.qonnect.planner.copies.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.RecentState;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records in each copy which claims it uses without listing them, and whether it has data. Such claims are named by
 * the volumes of its pods, or found by its agent. The decision keeps the names, so that neither a gap in the reports
 * nor a new lead forgets them.
 */
public final class ClaimUseRule {
    private ClaimUseRule() {}

    public static void apply(DecisionDraft draft) {
        draft.all().stream().filter(copy -> copy.state.runs()).forEach(copy -> recordUse(draft, copy));
        for (CopyDraft copy : draft.all()) {
            if (copy.state.runs() && copy.generation == draft.input.wish().generation()) {
                copy.claims = ComponentData.hasPinningClaims(draft, copy.component);
            } else if (copy.state.runs() && draft.input.usableSheet() != null) {
                // an earlier wish may have used the same claims without recording or pinning them
                copy.claims |= ComponentData.hasClaimsThatNowPin(draft, copy);
            }
        }
    }

    private static void recordUse(DecisionDraft draft, CopyDraft copy) {
        Set<String> used = new TreeSet<>(RecentState.claims(draft, copy));
        boolean newest = copy.generation == draft.input.wish().generation();
        if (newest) {
            used.addAll(draft.input.claims().outside(copy.component));
        }
        draft.all().stream()
                .filter(donor ->
                        donor.cluster.equals(copy.cluster) && handsOverCustomResource(draft, donor, copy.component))
                .forEach(donor -> used.addAll(donor.usedClaims));
        // Old pods use a claim until the roll-out has ended, and an agent may need a moment to find a claim again.
        boolean settled = used.containsAll(copy.usedClaims)
                || (newest
                        && draft.hasBeenAvailableFor(copy, draft.input.limits().blip()));
        if (!settled) {
            used.addAll(copy.usedClaims);
        }
        copy.usedClaims = List.copyOf(used);
    }

    /**
     * Pins a component to the cluster in which another component has used its claims so far, as when a component is
     * renamed. Listed claims are handed over as objects instead.
     */
    public static void inheritDataClusters(DecisionDraft draft) {
        if (draft.input.usableSheet() == null || !draft.input.spec().followsUse()) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            draft.all().stream()
                    .filter(donor ->
                            !draft.homes.containsKey(component.name()) && passesDataTo(draft, donor, component))
                    .findFirst()
                    .ifPresent(donor -> draft.homes.put(component.name(), donor.cluster));
        }
    }

    private static boolean passesDataTo(DecisionDraft draft, CopyDraft donor, ComponentSpec component) {
        List<String> data =
                donor.usedClaims.stream().filter(draft.input.spec()::pins).toList();
        boolean served = donor.before != null
                && (donor.before.state() == CopyState.Serving || donor.before.state() == CopyState.Stranded);
        return served
                && !data.isEmpty()
                && !donor.component.equals(component.name())
                && !draft.input.facts().forgotten(donor.cluster)
                && ComponentData.wantsDataIn(component, donor.cluster)
                && draft.copiesOf(component.name()).stream().noneMatch(own -> own.is(CopyState.Serving) && own.claims)
                && (handsOverCustomResource(draft, donor, component.name())
                        || (donor.generation < draft.input.wish().generation()
                                && Collections.disjoint(
                                        data, draft.input.claims().outside(donor.component))
                                && !Collections.disjoint(
                                        data, draft.input.claims().outside(component.name()))));
    }

    private static boolean handsOverCustomResource(DecisionDraft draft, CopyDraft donor, String recipient) {
        return !donor.usedClaims.isEmpty()
                && draft.objects.of(donor).all().stream()
                        .anyMatch(id -> ObjectIds.isCustom(id)
                                && !ObjectIds.isShareable(id)
                                && draft.objects.recipients(donor.component, id).contains(recipient));
    }
}
