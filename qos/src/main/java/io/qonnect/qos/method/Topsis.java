package io.qonnect.qos.method;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * TOPSIS (Hwang and Yoon, 1981): scores the distance to the ideal and to the worst solution. A bad value is compensated
 * by good ones less than in a weighted sum. Values are min-max normalised, so the ideal is 1 and the worst is 0 for
 * each objective.
 *
 * <pre>
 * total(c) = far / (far + near)
 * far      = square root of the sum of (weight x score)^2
 * near     = square root of the sum of (weight x (1 - score))^2
 * </pre>
 *
 * Objectives in which all competitors are equal are left out: they would change the distances, and not all by the
 * same share. When no objective is left, every total is 1.
 */
final class Topsis implements RankingMethod {
    private final RankingMethod scale = new WeightedSum();

    @Override
    public double[] scores(double[] values, int unknown) {
        return scale.scores(values, unknown);
    }

    @Override
    public double[] totals(double[] weights, double[][] scores) {
        int[] varyingColumns = IntStream.range(0, weights.length)
                .filter(i -> Arrays.stream(scores).anyMatch(row -> row[i] != scores[0][i]))
                .toArray();
        return Arrays.stream(scores)
                .mapToDouble(row -> varyingColumns.length == 0 ? 1 : total(weights, row, varyingColumns))
                .toArray();
    }

    private static double total(double[] weights, double[] scores, int[] varyingColumns) {
        double far = 0;
        double near = 0;
        for (int i : varyingColumns) {
            far += Math.pow(weights[i] * scores[i], 2);
            near += Math.pow(weights[i] * (1 - scores[i]), 2);
        }
        return far == 0 ? 0 : Math.sqrt(far) / (Math.sqrt(far) + Math.sqrt(near));
    }
}
