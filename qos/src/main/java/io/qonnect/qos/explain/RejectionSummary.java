package io.qonnect.qos.explain;

import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The clusters that cannot take a component, grouped by reason and put into words without codes.
 *
 * @param groups one for each reason, in the order of {@link RejectionKind}
 */
public record RejectionSummary(List<Group> groups) {
    /**
     * The clusters that are ruled out for one reason.
     *
     * @param code the reason as written in records
     * @param count number of such clusters
     * @param text the number and the reason, such as "3 clusters are cordoned"
     * @param examples those of the clusters that the score sheet names
     */
    public record Group(String code, int count, String text, List<ClusterRejection> examples) {
        public Group {
            examples = List.copyOf(examples);
        }
    }

    public RejectionSummary {
        groups = List.copyOf(groups);
    }

    /** Groups the clusters that a score sheet rejects. */
    public static RejectionSummary of(ComponentScores scores) {
        return of(scores.reasons(), scores.rejections());
    }

    /** Groups clusters of which only the number for each reason code is known. */
    public static RejectionSummary of(Map<String, Integer> reasons) {
        return of(reasons, List.of());
    }

    /** Groups a complete list of rejections. */
    public static RejectionSummary of(List<ClusterRejection> all) {
        return of(all.stream().collect(Collectors.toMap(ClusterRejection::code, one -> 1, Integer::sum)), all);
    }

    private static RejectionSummary of(Map<String, Integer> reasons, List<ClusterRejection> named) {
        Map<RejectionKind, Integer> counts = new EnumMap<>(RejectionKind.class);
        reasons.forEach((code, count) -> counts.merge(RejectionKind.of(code), count, Integer::sum));
        counts.values().removeIf(count -> count <= 0);
        List<Group> groups = new ArrayList<>();
        counts.forEach((kind, count) -> groups.add(new Group(
                kind.code(),
                count,
                count + (count == 1 ? " cluster " : " clusters ") + kind.predicate(count),
                named.stream()
                        .filter(rejection -> RejectionKind.of(rejection.code()) == kind)
                        .toList())));
        return new RejectionSummary(groups);
    }

    /**
     * Says why a component waits, without a full stop. If clusters were ruled out, the words are made from their codes,
     * whichever version wrote the decision. Any other cause, such as data or a pause, has its own message.
     */
    public static String whyPending(PendingComponent pending) {
        return countsClusters(pending) ? of(pending.reasons()).text() : Phrases.clause(pending.message());
    }

    /** Whether the reasons of a Pending component count rejected clusters. Data, a pause or failures have other codes. */
    public static boolean countsClusters(PendingComponent pending) {
        return !pending.reasons().isEmpty()
                && pending.reasons().keySet().stream().allMatch(code -> RejectionKind.of(code) != RejectionKind.OTHER);
    }

    /** Returns the number of clusters that are ruled out. */
    public int total() {
        return groups.stream().mapToInt(Group::count).sum();
    }

    /** Returns all groups as one clause, such as "3 clusters are not ready, 6 are in another tier"; empty = none. */
    public String text() {
        List<String> clauses = new ArrayList<>();
        for (Group group : groups) {
            clauses.add(
                    clauses.isEmpty()
                            ? group.text()
                            : group.count() + " "
                                    + RejectionKind.of(group.code()).predicate(group.count()));
        }
        return String.join(", ", clauses);
    }
}
