package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.score.MoveProposals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rates the clusters for a component with numbered slots. Each slot gets its own offers, from among the clusters that
 * its siblings leave open.
 */
final class SpreadScorer {
    /** How many candidates are listed for the sake of their label values, whatever their rank. */
    private static final int VARIED_CANDIDATES = 3 * Spread.MAX_CLUSTERS;

    /** The most components of an application. No sheet gets more space than one with that many components. */
    private static final int MAX_COMPONENTS = 256;

    private final ScoreRequest request;
    private final String component;
    private final List<ScoredCluster> ranked;
    private final int wantedSlots;

    /** What no two slots may share, by cluster: the value of the label {@code across}, or else the name. A cluster that lacks the label is left out, and can take no slot. */
    private final Map<String, String> values = new HashMap<>();

    /**
     * Creates a scorer for a component that {@link #appliesTo has numbered slots}.
     *
     * @param ranked the clusters that can take the component, best first
     */
    SpreadScorer(ScoreRequest request, ComponentSpec component, List<ScoredCluster> ranked) {
        this.request = request;
        this.component = component.name();
        this.ranked = ranked;
        Spread spread = component.spread();
        this.wantedSlots = spread == null ? request.slotsOf(component.name()).size() : spread.clusters();
        String across = spread == null ? null : spread.across();
        for (ClusterProfile profile : request.profiles()) {
            values.compute(
                    profile.cluster(),
                    (name, none) -> across == null ? name : profile.labels().get(across));
        }
    }

    /**
     * Whether a component has numbered slots. The placement counts too, because an earlier release stores a wish
     * without its {@code spread}.
     */
    static boolean appliesTo(ScoreRequest request, ComponentSpec component) {
        return component.spread() != null || request.slotsOf(component.name()).size() > 1;
    }

    /**
     * Returns the offers from the cluster of each slot that is not moving. They are evaluated even if no value varies,
     * because the lead does not keep the terms of candidates far down the list, where a slot's alternatives may be.
     */
    List<MoveProposals> offers() {
        List<Set<String>> slots = request.slotsOf(component);
        Set<String> occupied = request.chosenFor(component);
        List<MoveProposals> offers = new ArrayList<>();
        for (ScoredCluster present : ranked) {
            if (slots.contains(Set.of(present.cluster()))) {
                Set<String> taken = occupied.stream()
                        .filter(cluster -> !cluster.equals(present.cluster()))
                        .flatMap(cluster -> Stream.ofNullable(values.get(cluster)))
                        .collect(Collectors.toSet());
                List<ScoredCluster> open = ranked.stream()
                        .filter(other -> other.cluster().equals(present.cluster()) || isOpen(other.cluster(), taken))
                        .toList();
                offers.add(MoveTargetEvaluator.offersForSlot(request, component, present, open));
            }
        }
        offers.sort(Comparator.comparing(MoveProposals::from));
        return offers;
    }

    /**
     * Returns what the sheet must list, so that the lead can fill or move every slot.
     *
     * @param present the clusters that host the component, or that it may want to join
     */
    ScoreSheetTruncator.Listing listing(Set<String> present, List<MoveProposals> offers) {
        Set<String> needed = new LinkedHashSet<>();
        offers.forEach(from -> from.worthwhile().forEach(offer -> needed.add(offer.cluster())));
        needed.addAll(bestOfEachValue());
        int shares = Math.min(
                1 + wantedSlots / 2,
                MAX_COMPONENTS / request.spec().components().size());
        int bytes = ScoreSheetTruncator.BYTES * Math.max(1, shares) - ScoreSheetSizeEstimator.of(offers);
        return new ScoreSheetTruncator.Listing(present, needed, wantedSlots, bytes);
    }

    /** Returns the best free cluster of each label value, then the second best of each, and so on. */
    private List<String> bestOfEachValue() {
        Map<String, Integer> seen = new HashMap<>();
        Map<String, Integer> places = new LinkedHashMap<>();
        for (ScoredCluster scored : ranked) {
            String cluster = scored.cluster();
            String value = values.get(cluster);
            if (value != null
                    && !request.presentOf(component).contains(cluster)
                    && !request.fullOf(component).contains(cluster)) {
                places.put(cluster, seen.merge(value, 1, Integer::sum));
            }
        }
        return places.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(VARIED_CANDIDATES)
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isOpen(String cluster, Set<String> taken) {
        return values.containsKey(cluster) && !taken.contains(values.get(cluster));
    }
}
