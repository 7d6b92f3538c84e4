package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.score.ComponentScores;
import java.util.List;
import java.util.Map;

/** Narrows the scores of a component that may run in only one cluster. */
final class CandidateFilter {
    private CandidateFilter() {}

    /** Restricts the scores to the cluster {@code home}, so that no other cluster can be chosen. */
    static ComponentScores restrictTo(String home, ComponentScores all) {
        var candidates =
                all.candidates().stream().filter(c -> c.cluster().equals(home)).toList();
        var rejections =
                all.rejections().stream().filter(r -> r.cluster().equals(home)).toList();
        return ComponentScores.withoutOffers(all.component(), candidates, candidates.size(), Map.of(), rejections);
    }

    /**
     * Whether the cluster {@code home} may have been cut off the scores, which list only the best clusters. It then
     * appears neither as a candidate nor as rejected.
     */
    static boolean isUnlisted(String home, ComponentScores all) {
        return all.feasible() > all.candidates().size()
                && all.candidates().stream().noneMatch(c -> c.cluster().equals(home))
                && all.rejections().stream().noneMatch(r -> r.cluster().equals(home));
    }

    /**
     * Returns the scores with all rejections removed. Used for a component that cannot leave its cluster, so that a
     * rejection of that cluster does not keep the newest wish from being applied there.
     */
    static ComponentScores withoutRejections(ComponentScores scores) {
        return ComponentScores.withoutOffers(
                scores.component(), scores.candidates(), scores.feasible(), Map.of(), List.of());
    }
}
