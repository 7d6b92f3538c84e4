package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.qos.filter.RejectionCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Narrows and reorders the scores of a component whose cluster the scores do not decide alone. */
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

    static ComponentScores withFirst(@Nullable String cluster, ComponentScores scores) {
        List<CandidateCluster> candidates = new ArrayList<>(scores.candidates());
        candidates.sort(Comparator.comparing(c -> !c.cluster().equals(cluster)));
        return ComponentScores.withoutOffers(
                scores.component(), candidates, scores.feasible(), scores.reasons(), scores.rejections());
    }

    /** Puts the planned cluster of a run first. Leaves out clusters that still have earlier Jobs, which their agents would take for this run. */
    static ComponentScores forRun(DecisionDraft draft, ComponentScores scores) {
        JobRun run = draft.runs().get(scores.component());
        if (run == null) {
            return scores;
        }
        return withFirst(run.plan() == null ? null : run.plan().cluster(), scores)
                .without(cluster -> draft.hasCopy(scores.component(), cluster, CopyState.Retired)
                        ? Optional.of(new ClusterRejection(
                                cluster,
                                RejectionCode.PASSED_OVER.text(),
                                cluster + " has not removed the earlier Jobs yet."))
                        : Optional.empty());
    }
}
