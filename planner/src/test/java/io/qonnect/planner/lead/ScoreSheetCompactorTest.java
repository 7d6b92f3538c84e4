package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.explain.PlacementExplainer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ScoreSheetCompactorTest {
    @Test
    void explainsNextChoiceFromReducedSheet() {
        ComponentScores kept = kept("-", "a", "b", "c", "d").components().get(0);

        assertThat(PlacementExplainer.of(kept, "b", cluster -> !cluster.equals("a"))
                        .get(0))
                .isEqualTo("web -> b: energy decides: 2 W against 3 W in c, 33.3 % less.");
    }

    @Test
    void dropsTermsOfMostCandidates() {
        assertThat(kept("-", "a", "b", "c", "d", "e", "f", "g")
                        .components()
                        .get(0)
                        .candidates())
                .extracting(c -> c.terms().size())
                .containsExactly(1, 1, 1, 1, 1, 0, 0);
    }

    /**
     * The reduced sheet must keep the score terms of the current cluster, because the gain of a move is computed from
     * these terms.
     */
    @Test
    void keepsTermsOfPresentCluster() {
        assertThat(kept("g", "a", "b", "c", "d", "e", "f", "g")
                        .components()
                        .get(0)
                        .candidates())
                .extracting(c -> c.terms().size())
                .containsExactly(1, 1, 1, 1, 1, 0, 1);
    }

    /** Returns the reduced sheet for clusters of which the first needs 1 W, the second 2 W, and so on. */
    private static ScoreSheet kept(String present, String... clusters) {
        List<String> names = List.of(clusters);
        List<CandidateCluster> candidates = names.stream()
                .map(name -> candidate(name, names.indexOf(name) + 1))
                .toList();
        ComponentScores scores =
                ComponentScores.withoutOffers("web", candidates, candidates.size(), Map.of(), List.of());
        Copy copy = Copy.builder("web", present, CopyState.Serving, Stamp.NONE)
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("it is best")
                .build();
        return Objects.requireNonNull(ScoreSheetCompactor.compact(
                TestRecords.sheet(AppKey.parse("shop"), 1, 1, RankingAlgorithm.Borda, false, List.of(scores)),
                List.of(copy)));
    }

    private static CandidateCluster candidate(String name, double watts) {
        double score = 1 / watts;
        ScoreTerm term = new ScoreTerm(
                Objective.energy, watts, "W", score, 1, score, FactState.Fresh, "label", null, Map.of(), 0, null);
        return TestRecords.candidate(name, score, 0, List.of(term));
    }
}
