package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.selection.ClusterSelector;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Pins a component without data to the cluster whose agent retains a deleted claim that the component uses. A rollback
 * or a restore then finds the data, whatever the scores are by now. A wish that asks for another tier or other clusters
 * starts there, empty.
 */
public final class RetainedClaimRule {

    private RetainedClaimRule() {}

    public static void apply(DecisionDraft draft) {
        ScoreSheet sheet = draft.input.usableSheet();
        Map<String, List<ExpiringClaim>> retained = draft.input.facts().expiringClaims();
        if (sheet == null || retained.isEmpty()) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().singleComponents()) {
            if (!draft.data.hasHome(component.name())) {
                Stream.concat(deleting(draft, component, retained.keySet()), retaining(draft, component, retained))
                        .filter(cluster -> !draft.input.facts().forgotten(cluster)
                                && ComponentData.wantsDataIn(component, cluster))
                        .filter(cluster -> sheet.component(component.name())
                                .filter(scores -> !ClusterSelector.isOutsideDeclaration(scores, cluster))
                                .isPresent())
                        .findFirst()
                        .ifPresent(cluster -> draft.data.setHome(component.name(), cluster));
            }
        }
    }

    /** Returns the clusters that are deleting a claim of the component just now, and are going to retain the claim. */
    private static Stream<String> deleting(DecisionDraft draft, ComponentSpec component, Set<String> retaining) {
        return draft.all().stream()
                .filter(copy -> copy.before != null
                        && copy.before.permanent()
                        && copy.claims()
                        && retaining.contains(copy.cluster))
                .filter(copy -> draft.objects.of(copy).all().stream()
                        .anyMatch(id -> ObjectIds.isClaim(id) && uses(draft, component, ObjectIds.name(id))))
                .map(copy -> copy.cluster);
    }

    /** Returns the clusters that retain a claim of the component, the most recent deletion first. */
    private static Stream<String> retaining(
            DecisionDraft draft, ComponentSpec component, Map<String, List<ExpiringClaim>> retained) {
        String namespace = draft.input.application().namespace();
        return retained.entrySet().stream()
                .flatMap(cluster -> cluster.getValue().stream()
                        .filter(claim -> claim.application().namespace().equals(namespace))
                        .filter(claim ->
                                uses(draft, component, claim.name()) || mayBeOfItsOperator(draft, component, claim))
                        .map(claim -> Map.entry(cluster.getKey(), claim.expires())))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey);
    }

    private static boolean uses(DecisionDraft draft, ComponentSpec component, String claim) {
        String name = draft.input.claims().asListed(claim);
        return draft.input.spec().pins(name)
                && (draft.input.claims().listed(component.name()).contains(name)
                        || (draft.input.spec().followsUse()
                                && draft.input
                                        .claims()
                                        .outside(component.name())
                                        .contains(name)));
    }

    /**
     * Whether a claim that no manifest names belonged to this application, and the component starts with a custom
     * resource. No manifest says which claims an operator is going to use.
     */
    private static boolean mayBeOfItsOperator(DecisionDraft draft, ComponentSpec component, ExpiringClaim claim) {
        return claim.application().equals(draft.input.application())
                && draft.input.spec().pins(claim.name())
                && component.entry() == null
                && draft.copiesOf(Slot.first(component.name())).stream()
                        .noneMatch(copy -> copy.is(CopyState.Serving) || copy.is(CopyState.Stranded))
                && draft.objects.wantedBy(component.name()).stream()
                        .anyMatch(id -> ObjectIds.isCustom(id) && ObjectIds.needsHandover(id))
                && draft.input.spec().components().stream().noneMatch(other -> uses(draft, other, claim.name()));
    }
}
