package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a {@link ScoreSheet} after a decision, to save memory. Every cluster keeps its total score. The breakdown of
 * that score is kept only for the best clusters and for those that run the component. It is needed there to explain a
 * later choice and to compute the gain of a move.
 */
final class ScoreSheetCompactor {
    /** Number of top-ranked clusters that keep the breakdown of their score, as in a newly computed sheet. */
    private static final int EXPLAINED = 5;

    private ScoreSheetCompactor() {}

    /**
     * Returns the sheet without the score breakdowns that are no longer needed.
     *
     * @param copies where the components run now; these clusters keep their breakdown
     */
    static @Nullable ScoreSheet compact(@Nullable ScoreSheet sheet, List<Copy> copies) {
        if (sheet == null || sheet.components().stream().allMatch(scores -> isReduced(scores, copies))) {
            return sheet;
        }
        return new ScoreSheet(
                sheet.application(),
                sheet.generation(),
                sheet.profileOffset(),
                sheet.algorithm(),
                sheet.deleted(),
                sheet.components().stream()
                        .map(scores -> compact(scores, copies))
                        .toList(),
                sheet.costs());
    }

    private static boolean isReduced(ComponentScores scores, List<Copy> copies) {
        return scores.candidates().stream()
                .skip(EXPLAINED)
                .allMatch(c -> c.terms().isEmpty() || hasCopy(scores, c, copies));
    }

    private static boolean hasCopy(ComponentScores scores, CandidateCluster candidate, List<Copy> copies) {
        return copies.stream()
                .anyMatch(copy -> copy.component().equals(scores.component())
                        && copy.cluster().equals(candidate.cluster()));
    }

    private static ComponentScores compact(ComponentScores scores, List<Copy> copies) {
        List<CandidateCluster> candidates = new ArrayList<>();
        for (CandidateCluster c : scores.candidates()) {
            boolean needed = candidates.size() < EXPLAINED || hasCopy(scores, c, copies);
            candidates.add(needed ? c : c.with(List.of()));
        }
        return new ComponentScores(
                scores.component(),
                candidates,
                scores.feasible(),
                scores.reasons(),
                scores.rejections(),
                scores.offers(),
                scores.slotOffers(),
                scores.forecast());
    }
}
