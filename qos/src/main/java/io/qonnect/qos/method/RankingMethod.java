package io.qonnect.qos.method;

/** Ranking method: converts the values of competing clusters into scores from 0 (worst) to 1 (best). */
public interface RankingMethod {
    /**
     * Scores the known values of one objective. A score depends only on the values, not on their order; equal values
     * get equal scores, and a better value never scores lower.
     *
     * @param values the fresh values, greater = better; at least one
     * @param unknown number of competitors without a fresh value; if there are any, every known score must be above 0
     */
    double[] scores(double[] values, int unknown);

    /**
     * Returns this ranking method adapted to one objective. By default, a method is the same for all objectives.
     *
     * @param negligible lower bound for the divisor of a relative difference, so that a tiny difference between two
     *     values near zero does not count as a large one
     */
    default RankingMethod forObjective(boolean higherIsBetter, double negligible) {
        return this;
    }

    /**
     * Combines the scores of all objectives into one total per competitor, 0 to 1. A better score never lowers the
     * total, and an objective in which all competitors are equal does not change their order.
     *
     * @param weights weights of the objectives; their sum is 1
     * @param scores scores by competitor, then by objective in the order of the weights
     */
    default double[] totals(double[] weights, double[][] scores) {
        double[] totals = new double[scores.length];
        for (int c = 0; c < scores.length; c++) {
            for (int i = 0; i < weights.length; i++) {
                totals[c] += weights[i] * scores[c][i];
            }
            totals[c] = Math.min(1, totals[c]);
        }
        return totals;
    }
}
