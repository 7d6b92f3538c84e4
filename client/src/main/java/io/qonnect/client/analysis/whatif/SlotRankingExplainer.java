package io.qonnect.client.analysis.whatif;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.status.explain.SlotSiblings;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Explains for each feasible cluster why a numbered slot of a spread component runs there, or why none does. */
final class SlotRankingExplainer {
    private final SlotSiblings siblings;
    private final Map<Slot, ClusterRankingExplainer> explainers = new TreeMap<>();

    /** The slot for which each cluster was chosen. A moving slot does not run there yet. */
    private final Map<String, Slot> targets = new HashMap<>();

    /** The slot that a cluster which is open to all is compared with: one that has no cluster, or else the worst placed. */
    private final Slot weakest;

    /**
     * Creates an explainer.
     *
     * @param explainer returns the explainer of one slot, for the scores as that slot sees them
     */
    SlotRankingExplainer(
            ComponentSpec component,
            Decision decision,
            ComponentScores scores,
            Collection<ClusterProfile> profiles,
            BiFunction<Slot, ComponentScores, ClusterRankingExplainer> explainer) {
        Map<String, ClusterProfile> byName =
                profiles.stream().collect(Collectors.toMap(ClusterProfile::cluster, profile -> profile));
        Map<Slot, String> places = SlotPlace.running(decision, component.name());
        siblings = SlotSiblings.of(component, places, byName::get);
        List<Slot> slots = SlotPlace.numberedSlots(decision, component.name());
        slots.forEach(slot -> explainers.put(slot, explainer.apply(slot, siblings.scoresFor(slot, scores))));
        List<String> order =
                scores.candidates().stream().map(CandidateCluster::cluster).toList();
        weakest = Collections.max(slots, Comparator.comparingInt(slot -> {
            int rank = order.indexOf(places.getOrDefault(slot, ""));
            return rank < 0 ? order.size() : rank;
        }));
        decision.choicesOf(component.name()).forEach(choice -> targets.put(choice.cluster(), choice.slot()));
    }

    String of(CandidateCluster candidate) {
        if (siblings.lacksLabel(candidate.cluster())) {
            return "It has no label " + siblings.across() + ", across which the component is spread.";
        }
        Optional<Slot> holder = siblings.holderOf(candidate.cluster());
        Slot slot = holder.orElseGet(() -> targets.getOrDefault(candidate.cluster(), weakest));
        String own = siblings.clusters().get(slot);
        String name = SlotStatus.nameOf(slot);
        String start = holder.isPresent() && !candidate.cluster().equals(own)
                ? "Only slot " + name + " could come here, because its cluster " + own + " has the same "
                        + siblings.across() + ". "
                : "Slot " + name + ": ";
        return start + Objects.requireNonNull(explainers.get(slot)).of(candidate);
    }
}
