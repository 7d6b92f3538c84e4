package io.qonnect.client.status.explain;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.score.ScoreCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Scores clusters for an application with the current metric values, which may have changed since its clusters were
 * chosen.
 */
final class CurrentScoreCalculator {

    /**
     * If the chosen cluster's score (0 to 1) has changed by more than this since it was chosen, the explanation adds
     * that the values have changed.
     */
    private static final double CHANGED = 0.005;

    private CurrentScoreCalculator() {}

    /**
     * Recomputes an application's cluster scores with the metric values that hold at {@code now}. Returns {@code sheet}
     * unchanged if it uses no values from metric feeds, or if it scores another version of the application than the
     * current one.
     */
    static ScoreSheet of(FederationView view, ScoreSheet sheet, Instant now) {
        AppKey key = sheet.application();
        Wish wish = view.wishes().get(key);

        boolean readings = view.profiles().values().stream()
                .flatMap(profile -> profile.facts().values().stream())
                .anyMatch(Fact::isReading);
        if (wish == null
                || wish.deleted()
                || wish.generation() != sheet.generation()
                || !readings
                || sheet.components().stream().allMatch(scores -> scores.offers() == null)) {
            return sheet;
        }
        ScoreCore core = new ScoreCore();
        core.advanceProfileOffset(sheet.profileOffset());
        core.advance(now);
        core.putWish(wish);
        view.profiles().values().forEach(profile -> core.loadProfile(profile, Set.of()));
        view.decisionState().decision(key).ifPresent(decision -> core.putDecision(key, decision));
        return core.sheetOf(key);
    }

    /**
     * Returns sentences that update the lead's original reasons for choosing a cluster, for example that the scores
     * have changed or are now tied.
     */
    static List<String> remarks(ClusterChoice choice, ComponentScores scores, RankingAlgorithm algorithm) {
        List<String> sentences = new ArrayList<>();
        boolean outdated = choice.total() > 0
                && !choice.why().isEmpty()
                && scores.candidates().size() > 1
                && scores.candidates().stream()
                        .anyMatch(c -> c.cluster().equals(choice.cluster())
                                && !c.terms().isEmpty()
                                && Math.abs(c.total() - choice.total()) > CHANGED);
        if (outdated) {
            sentences.add("The values have changed since this choice. Now "
                    + PlacementExplainer.of(scores, choice.cluster()).get(0));
        } else if (!choice.why().isEmpty() && isTied(scores, choice.cluster())) {
            // the lead's reasons may not mention the tie: the other cluster may have caught up since, or may have
            // been full when the lead chose
            String present = PlacementExplainer.of(scores, choice.cluster()).get(0);
            if (!choice.why().contains(present)) {
                sentences.add("By the present scores, " + present);
            }
        }
        sentences.addAll(PlacementExplainer.remarks(scores, choice.cluster(), algorithm));
        return sentences;
    }

    /** Returns whether the best two clusters have the same rank and total score, and the chosen cluster is one of them. */
    private static boolean isTied(ComponentScores scores, String chosen) {
        List<CandidateCluster> best = scores.candidates().stream().limit(2).toList();
        return best.size() == 2
                && CandidateCluster.RANK.compare(best.get(0), best.get(1)) == 0
                && best.get(0).total() == best.get(1).total()
                && best.stream().anyMatch(candidate -> candidate.cluster().equals(chosen));
    }
}
