package io.qonnect.qos.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import org.junit.jupiter.api.Test;

class ScoreNormaliserTest {
    private static final double NONE = Double.NaN;

    @Test
    void bordaGivesEqualValuesTheirMeanRank() {
        assertThat(lowerIsBetter(RankingAlgorithm.Borda, UnknownValuePolicy.Penalize, 1, 2, 2, 3))
                .containsExactly(1, 0.5, 0.5, 0);
    }

    @Test
    void bordaRanksTheUnknownBelowAllThatIsKnown() {
        assertThat(lowerIsBetter(RankingAlgorithm.Borda, UnknownValuePolicy.Penalize, 1, NONE, 2, NONE, 3))
                .containsExactly(1, 0, 0.75, 0, 0.5);
    }

    @Test
    void bordaScoresSingleValueWithOne() {
        assertThat(lowerIsBetter(RankingAlgorithm.Borda, UnknownValuePolicy.Penalize, 5))
                .containsExactly(1);
    }

    @Test
    void weightedSumKeepsTheDistances() {
        assertThat(lowerIsBetter(RankingAlgorithm.WeightedSum, UnknownValuePolicy.Penalize, 10, 20, 30, 110))
                .containsExactly(1, 0.9, 0.8, 0);
    }

    @Test
    void weightedSumGivesEqualValuesOne() {
        assertThat(lowerIsBetter(RankingAlgorithm.WeightedSum, UnknownValuePolicy.Penalize, 2, 2))
                .containsExactly(1, 1);
    }

    @Test
    void weightedSumKeepsTheWorstKnownAboveTheUnknown() {
        assertThat(lowerIsBetter(RankingAlgorithm.WeightedSum, UnknownValuePolicy.Penalize, 10, 20, NONE))
                .containsExactly(1, 0.05, 0);
    }

    @Test
    void anIgnoredUnknownIsJustBelowTheWorstKnown() {
        assertThat(lowerIsBetter(RankingAlgorithm.WeightedSum, UnknownValuePolicy.Ignore, 10, 20, NONE))
                .containsExactly(1, 0.05, 0.049);
        assertThat(lowerIsBetter(RankingAlgorithm.Borda, UnknownValuePolicy.Ignore, 10, 20, NONE))
                .containsExactly(1, 0.5, 0.499);
    }

    @Test
    void nothingKnownScoresNothing() {
        assertThat(lowerIsBetter(RankingAlgorithm.Borda, UnknownValuePolicy.Ignore, NONE, NONE))
                .containsExactly(0, 0);
    }

    @Test
    void hasNoMethodForAnAlgorithmOfANewerVersion() {
        assertThat(ScoreNormaliser.method(RankingAlgorithm.UNKNOWN)).isEmpty();
    }

    private static double[] lowerIsBetter(
            RankingAlgorithm algorithm, UnknownValuePolicy whenUnknown, double... values) {
        RankingMethod method = ScoreNormaliser.method(algorithm).orElseThrow();
        return ScoreNormaliser.of(method, values, false, whenUnknown);
    }
}
