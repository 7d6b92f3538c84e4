package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.selection.ClusterSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says where components that share a claim must run. They go to the member of their group that has data. Without such
 * a member, the first one chooses a cluster for all.
 */
public final class SharedClaims {
    private SharedClaims() {}

    /** The component with which another one shares a claim, and the cluster in which both must run. */
    public record Partner(String component, String cluster) {

        /** Explains where the claim is, as a sentence about {@code follower} without a full stop. */
        public String describe(String follower) {
            return follower + " shares a PVC with " + component + ", which runs in " + cluster;
        }
    }

    /** Returns the partner whose cluster a component must use; empty = none, or the component has data of its own. */
    public static Optional<Partner> partnerOf(DecisionDraft draft, String component) {
        List<String> group = groupOf(draft, component);
        if (group.isEmpty() || ComponentData.isTied(draft, component)) {
            return Optional.empty();
        }
        Stream<Partner> withData = group.stream()
                .flatMap(member -> Stream.ofNullable(ComponentData.dataCluster(draft, member))
                        .map(cluster -> new Partner(member, cluster)));
        Stream<Partner> first = Stream.ofNullable(draft.target(Slot.first(group.get(0))))
                .map(cluster -> new Partner(group.get(0), cluster));
        return Stream.concat(withData, first)
                .filter(partner -> !partner.component().equals(component))
                .findFirst();
    }

    /** Whether a component must wait for the next planning step, in which the first of its group has a cluster. */
    public static boolean awaitsPartner(DecisionDraft draft, String component) {
        return follows(draft, component)
                && !ComponentData.isTied(draft, component)
                && partnerOf(draft, component).isEmpty()
                && draft.target(Slot.first(component)) == null
                && !draft.isPending(Slot.first(groupOf(draft, component).get(0)));
    }

    /** Returns the components in the order of the wish, except that those that follow a partner come last. */
    public static List<ComponentSpec> inOrderOfChoice(DecisionDraft draft) {
        return draft.input.spec().components().stream()
                .sorted(Comparator.comparing(component -> follows(draft, component.name())))
                .toList();
    }

    /**
     * Removes the candidates that cannot take a component's whole group. If no candidate can, all are kept, and the
     * members that do not fit become Pending with their own reasons.
     */
    public static ComponentScores fitting(DecisionDraft draft, ScoreSheet sheet, ComponentScores scores) {
        List<String> group = groupOf(draft, scores.component());
        if (group.isEmpty()) {
            return scores;
        }
        List<ComponentSpec> members = group.stream()
                .flatMap(name -> draft.input.spec().component(name).stream())
                .toList();
        List<CandidateCluster> left = scores.candidates().stream()
                .filter(candidate -> takesAll(draft, sheet, members, candidate.cluster()))
                .toList();
        int removed = scores.candidates().size() - left.size();
        return left.isEmpty()
                ? scores
                : new ComponentScores(
                        scores.component(),
                        left,
                        scores.feasible() - removed,
                        scores.reasons(),
                        scores.rejections(),
                        scores.offers(),
                        scores.slotOffers(),
                        scores.forecast());
    }

    private static boolean takesAll(
            DecisionDraft draft, ScoreSheet sheet, List<ComponentSpec> members, String cluster) {
        List<ComponentSpec> toStart = new ArrayList<>();
        for (ComponentSpec member : members) {
            if (sheet.component(member.name())
                            .filter(scores -> isRejected(scores, cluster))
                            .isPresent()
                    || draft.remainingCapacity.missingRequirement(cluster, member) != null) {
                return false;
            }
            CopyDraft copy = draft.copy(member.name(), cluster);
            if (copy == null || !copy.state().runs()) {
                toStart.add(member);
            }
        }
        return draft.remainingCapacity.hasRoom(cluster, toStart);
    }

    /** Whether the scores rule a cluster out. A sheet names only some rejections, and only the best candidates. */
    private static boolean isRejected(ComponentScores scores, String cluster) {
        return !ClusterSelector.mayStayIn(scores, cluster)
                && scores.feasible() == scores.candidates().size();
    }

    private static boolean follows(DecisionDraft draft, String component) {
        return groupOf(draft, component).indexOf(component) > 0;
    }

    private static List<String> groupOf(DecisionDraft draft, String component) {
        return draft.input.spec().followsUse() ? draft.input.claims().groupOf(component) : List.of();
    }
}
