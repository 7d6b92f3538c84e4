package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ObjectOwnershipTracker;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import io.qonnect.planner.selection.ClusterSelector;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Places a component that receives objects from another component in the cluster where those objects are. A new
 * component starts in that cluster if the wish allows it, so that renaming or splitting a component causes no move. A
 * component that receives volume claims goes to the cluster with their data. Later planning steps treat these
 * placements like any other.
 */
public final class HandoverPlacementRule {
    private final DecisionDraft draft;
    private final ObjectOwnershipTracker objects;

    private final List<CopyObjects> donors;

    private HandoverPlacementRule(DecisionDraft draft) {
        this.draft = draft;
        this.objects = draft.objects;
        this.donors = ObjectHandovers.donors(draft);
    }

    public static void apply(DecisionDraft draft) {
        ScoreSheet sheet = draft.input.usableSheet();
        HandoverPlacementRule rule = new HandoverPlacementRule(draft);
        if (sheet != null && !rule.donors.isEmpty()) {
            for (ComponentSpec component : draft.input.spec().singleComponents()) {
                if (!draft.data.isDivided(component.name())) {
                    sheet.component(component.name()).ifPresent(scores -> rule.place(component, scores));
                }
            }
        }
    }

    private void place(ComponentSpec component, ComponentScores scores) {
        String name = component.name();
        String home = ComponentData.dataCluster(draft, name);
        boolean isNew = draft.copiesOf(Slot.first(name)).stream()
                .noneMatch(copy -> copy.state().runs());
        donors.stream()
                .filter(donor -> home == null
                        ? isNew && ClusterSelector.mayStayIn(scores, donor.cluster())
                        : home.equals(donor.cluster()))
                .filter(donor ->
                        !draft.failures.hasFailed(name, donor.cluster()) && draft.copy(name, donor.cluster()) == null)
                .filter(donor -> !inherited(donor, component).isEmpty())
                .filter(donor -> draft.input.secrets().allows(component, donor.cluster()))
                .flatMap(donor -> Stream.ofNullable(draft.copy(donor.component(), donor.cluster())))
                .filter(copy -> copy.state().runs() && draft.isReachable(copy))
                .max(Comparator.comparing((CopyDraft copy) -> copy.is(CopyState.Serving))
                        .thenComparingInt(
                                copy -> inherited(objects.of(copy), component).size()))
                .ifPresent(donor -> inherit(component, donor, isNew));
    }

    /**
     * Returns the objects that their previous owner, {@code donor}, hands over to a component. Configuration objects
     * count only if the component has no other objects.
     */
    private List<String> inherited(CopyObjects donor, ComponentSpec component) {
        List<String> wanted = objects.wantedBy(component.name());
        List<String> ids = objects.objectsToHandOver(donor).stream()
                .filter(wanted::contains)
                .toList();
        return wanted.stream().noneMatch(ObjectIds::needsHandover)
                ? ids
                : ids.stream().filter(ObjectIds::needsHandover).toList();
    }

    /**
     * Starts the copy that takes the objects over. If the component has no other running copy, the new copy is Serving
     * at once: the inherited pods already serve, and giving up a Preparing copy would delete them.
     */
    private void inherit(ComponentSpec component, CopyDraft donor, boolean isNew) {
        String name = component.name();
        String why = "it takes over objects of " + donor.component + " there";
        if (!donor.cluster.equals(draft.target(Slot.first(name)))) {
            draft.chooseCluster(
                    Slot.first(name), donor.cluster, 0, List.of(name + " -> " + donor.cluster + ": " + why + "."));
        }
        draft.settle(Slot.first(name));
        draft.clearPending(Slot.first(name));
        draft.addCause(
                DecisionCause.WishChanged, name + " takes over objects of " + donor.component + " in " + donor.cluster);
        if (draft.input.spec().isExclusive()) {
            return; // an exclusive copy starts once no other cluster may run its workloads
        }
        CopyDraft copy =
                new CopyDraft(component, donor.cluster, draft.input.wish().generation(), why);
        draft.put(copy);
        if (isNew && donor.is(CopyState.Serving)) {
            copy.transitionTo(CopyState.Serving, why);
            draft.inheritAvailability(copy, donor);
        }
    }
}
