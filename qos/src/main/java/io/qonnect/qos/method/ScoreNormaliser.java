package io.qonnect.qos.method;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import java.util.Arrays;
import java.util.Optional;

/**
 * Converts the values that competing clusters have for one objective, such as their prices, into scores from 0 to 1.
 *
 * <p>The application's {@link UnknownValuePolicy} sets the score of a cluster without a value. With {@code Penalize},
 * the cluster scores 0. With {@code Ignore}, it scores just below the worst cluster that has a value.
 */
public final class ScoreNormaliser {
    /** How far below the worst known score an unknown value scores with {@code whenUnknown: Ignore}. */
    static final double BELOW_WORST = 0.001;

    /** The method that compares the relative differences of values. It also breaks the ties of the other methods. */
    public static final RankingMethod PROPORTIONAL = new ProportionalRanking(false, 0);

    private ScoreNormaliser() {}

    /** Returns the method for an algorithm; empty when this version does not have it. */
    public static Optional<RankingMethod> method(RankingAlgorithm algorithm) {
        return switch (algorithm) {
            case Borda -> Optional.of(new Borda());
            case WeightedSum -> Optional.of(new WeightedSum());
            case TOPSIS -> Optional.of(new Topsis());
            case Proportional -> Optional.of(PROPORTIONAL);
            case UNKNOWN -> Optional.empty();
        };
    }

    /**
     * Returns the scores, 0 (worst) to 1 (best), in the order of the values.
     *
     * @param values NaN = unknown
     */
    public static double[] of(
            RankingMethod method, double[] values, boolean higherIsBetter, UnknownValuePolicy whenUnknown) {
        double[] known = new double[values.length];
        int n = 0;
        for (double value : values) {
            if (!Double.isNaN(value)) {
                known[n++] = higherIsBetter ? value : -value;
            }
        }
        double[] normalized = new double[values.length];
        if (n == 0) {
            return normalized;
        }
        double[] scores = method.scores(Arrays.copyOf(known, n), values.length - n);
        double ofUnknown = whenUnknown == UnknownValuePolicy.Ignore ? Math.max(0, min(scores) - BELOW_WORST) : 0;
        int next = 0;
        for (int i = 0; i < values.length; i++) {
            normalized[i] = Double.isNaN(values[i]) ? ofUnknown : scores[next++];
        }
        return normalized;
    }

    private static double min(double[] scores) {
        double min = scores[0];
        for (double score : scores) {
            min = Math.min(min, score);
        }
        return min;
    }
}
