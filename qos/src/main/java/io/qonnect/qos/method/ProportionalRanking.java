package io.qonnect.qos.method;

import java.util.Arrays;

/**
 * Scores each value by its ratio to the best value. For example, twice the lowest price scores 0.5, and so does half
 * the highest bandwidth. A 1 % advantage in one objective therefore cannot outweigh a 90 % disadvantage in an equally
 * weighted objective.
 *
 * <pre>
 * lower is better:  score = size / (size + value - best)    normally best / value
 * higher is better: score = 1 - (best - value) / size       normally value / best
 * </pre>
 *
 * <p>{@code size} is the magnitude of the best value, raised to a lower bound where necessary, so that zero and
 * negative values are still ranked correctly.
 */
record ProportionalRanking(boolean higherIsBetter, double negligible) implements RankingMethod {

    /**
     * Lower bound for the divisor that turns a difference into a relative difference, as a fraction of the mean
     * magnitude of all values. The bound prevents a division by a best value near zero.
     */
    private static final double MIN_SHARE = 0.01;

    /** Minimum score of a known value, which must stay above the score of an unknown value. */
    private static final double MIN_SCORE = 0.002;

    @Override
    public RankingMethod forObjective(boolean higher, double negligibleValue) {
        return new ProportionalRanking(higher, negligibleValue);
    }

    @Override
    public double[] scores(double[] values, int unknown) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        double best = sorted[sorted.length - 1];
        double mean = Arrays.stream(sorted).map(Math::abs).average().orElse(0);
        double size =
                Math.max(Math.max(Math.abs(best), negligible), higherIsBetter ? best - sorted[0] : MIN_SHARE * mean);
        double least = unknown > 0 ? MIN_SCORE : 0;
        return Arrays.stream(values)
                .map(value ->
                        value == best ? 1 : higherIsBetter ? 1 - (best - value) / size : size / (size + best - value))
                .map(score -> score == 1 ? 1 : least + (1 - least) * score)
                .toArray();
    }
}
