package io.qonnect.qos.method;

/**
 * Ranks clusters by the weighted sum of their min-max normalised values.
 *
 * <pre>
 * score = (value - worst) / (best - worst), or 1 if all values are equal
 * </pre>
 *
 * <p>If some clusters have no value, the other scores are rescaled to the range from {@value #FLOOR} to 1, so that
 * every known value ranks above an unknown value.
 */
final class WeightedSum implements RankingMethod {
    static final double FLOOR = 0.05;

    @Override
    public double[] scores(double[] values, int unknown) {
        double min = Double.POSITIVE_INFINITY;
        double max = Double.NEGATIVE_INFINITY;
        for (double value : values) {
            min = Math.min(min, value);
            max = Math.max(max, value);
        }
        double floor = unknown > 0 ? FLOOR : 0;
        double[] scores = new double[values.length];
        for (int i = 0; i < values.length; i++) {
            double share = max == min ? 1 : (values[i] - min) / (max - min);
            scores[i] = floor + (1 - floor) * share;
        }
        return scores;
    }
}
