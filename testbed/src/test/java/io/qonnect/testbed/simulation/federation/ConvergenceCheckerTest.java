package io.qonnect.testbed.simulation.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreTerm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConvergenceCheckerTest {
    @Test
    void isGoodWithoutSufficientlyBetterPlace() {
        CandidateCluster best = candidate("best", 0.9, 0, 2.4);
        assertThat(ConvergenceChecker.isGood("best", List.of(best, candidate("here", 0.5, 0, 2.6))))
                .isTrue();
        assertThat(ConvergenceChecker.isGood("here", List.of(best, candidate("here", 0.5, 0, 2.5))))
                .isTrue();
        assertThat(ConvergenceChecker.isGood("here", List.of(best, candidate("here", 0.5, 0, 2.6))))
                .isFalse();
        assertThat(ConvergenceChecker.isGood("here", List.of(best, candidate("here", 0.9, 1, 2.4))))
                .isFalse();
        assertThat(ConvergenceChecker.isGood("elsewhere", List.of(best))).isFalse();
    }

    /**
     * Expects that the current cluster is not good enough when only the second-best candidate offers enough gain. If a
     * move to the best candidate gains too little, the lead considers the next candidate.
     */
    @Test
    void isNotGoodWhenSecondBestGainsEnough() {
        List<CandidateCluster> places =
                List.of(candidate("best", 0.9, 0, 2.5), candidate("second", 0.8, 0, 2), candidate("here", 0.5, 0, 2.5));
        assertThat(ConvergenceChecker.isGood("here", places)).isFalse();
    }

    private static CandidateCluster candidate(String cluster, double total, int tierRank, double watts) {
        ScoreTerm power = new ScoreTerm(
                Objective.energy, watts, "W", total, 1, total, FactState.Fresh, "measured", null, Map.of(), 0, null);
        return TestRecords.candidate(cluster, total, tierRank, List.of(power));
    }
}
