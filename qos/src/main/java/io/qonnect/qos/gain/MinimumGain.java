package io.qonnect.qos.gain;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.score.CandidateCluster;

/**
 * The test of whether a move gains enough. Score, the lead and every preview ask this class, so they cannot disagree.
 *
 * @param percent the {@code minImprovementPercent} of an application
 */
public record MinimumGain(double percent) {
    /** Tolerance in percentage points for a gain that was summed in another order. */
    private static final double ROUNDING = 1e-6;

    public static MinimumGain of(ApplicationSpec spec) {
        return new MinimumGain(spec.minImprovementPercent());
    }

    /** Whether a gain in per cent reaches the minimum. */
    public boolean isReachedBy(double gain) {
        return gain >= percent;
    }

    /**
     * Whether the raw values of a cluster, such as prices, are sufficiently better than those of the present cluster.
     */
    public boolean isReachedBy(CandidateCluster offer, CandidateCluster present) {
        return isReachedBy(RelativeGainCalculator.percent(offer, present));
    }

    /**
     * Whether an estimated gain in per cent is certainly too small. Without a minimum none is, because any higher score
     * justifies a move.
     */
    public boolean rulesOut(double estimate) {
        return percent > 0 && estimate < percent - ROUNDING;
    }

    /**
     * Whether a better-scoring cluster justifies a move. Scores can exaggerate: prices of 1.00 and 1.01 may score 1 and
     * 0. A better score therefore suffices only if the wish is new or neither candidate has raw values.
     */
    public boolean justifiesMove(CandidateCluster offer, CandidateCluster present, boolean newWish) {
        boolean byScore = 100 * (offer.total() - present.total()) >= percent * present.total();
        return isReachedBy(offer, present)
                || (byScore
                        && (newWish
                                || (offer.terms().isEmpty() && present.terms().isEmpty())));
    }

    /** Returns the minimum on the scale of scores, from 0 to 1. */
    public double share() {
        return percent / 100;
    }

    /**
     * Returns by how much a move exceeds the minimum, on the scale of scores: a gain of 15 % with a minimum of 10 %
     * leaves 0.05. The result is at most the increase of the total score, so that components do not move back and
     * forth.
     */
    public double surplus(CandidateCluster offer, CandidateCluster present) {
        return Math.min(gain(offer, present) - share(), offer.total() - present.total());
    }

    /**
     * Returns the gain of a move, from -1 to 1. The gain is computed from raw values such as prices, which a score
     * sheet includes only for some clusters. If neither cluster has raw values, the gain is the difference of the total
     * scores. If only one cluster has raw values, that difference is capped at 0.
     */
    public static double gain(CandidateCluster offer, CandidateCluster now) {
        double byScore = offer.total() - now.total();
        if (offer.terms().isEmpty() != now.terms().isEmpty()) {
            return Math.min(0, byScore);
        }
        return offer.terms().isEmpty() ? byScore : RelativeGainCalculator.percent(offer, now) / 100;
    }
}
