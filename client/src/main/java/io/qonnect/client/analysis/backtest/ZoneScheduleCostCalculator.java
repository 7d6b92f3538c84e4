package io.qonnect.client.analysis.backtest;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Calculates what it costs to run one component according to a plan, which is an array with a zone index for each time
 * step. A step costs the metric value, such as the price, of its zone, times its length in usual steps.
 *
 * <p>A move costs extra, because the component keeps running in the old zone until the move ends. A negative value in
 * the old zone counts as 0, so that moving cannot earn money. The first placement has no extra cost.
 */
final class ZoneScheduleCostCalculator {
    /** Costs that differ by less than this count as equal, to allow for rounding errors. */
    static final double ROUNDING = 1e-9;

    private final MetricSeries series;
    private final double[] weights;
    private final double totalWeight;
    private final double stepsPerMove;

    ZoneScheduleCostCalculator(MetricSeries series, Duration moveTime) {
        this.series = series;
        double usual = (double) series.usualStep().toMillis();
        this.weights = IntStream.range(0, series.steps())
                .mapToDouble(step -> series.step(step).length().toMillis() / usual)
                .toArray();
        this.totalWeight = Arrays.stream(weights).sum();
        this.stepsPerMove = moveTime.toMillis() / usual;
    }

    /** Returns the cost of one step of a plan. If the zone changes at that step, the cost of the move is included. */
    double cost(int[] plan, int step) {
        boolean moves = step > 0 && plan[step] != plan[step - 1];
        return series.value(step, plan[step]) * weights[step] + (moves ? moveCost(step, plan[step - 1]) : 0);
    }

    double mean(int[] plan) {
        return IntStream.range(0, plan.length)
                        .mapToDouble(step -> cost(plan, step))
                        .sum()
                / totalWeight;
    }

    /** Returns the part of the time for which a plan keeps the component in a zone. */
    double shareOfTime(int[] plan, int zone) {
        return IntStream.range(0, plan.length)
                        .filter(step -> plan[step] == zone)
                        .mapToDouble(step -> weights[step])
                        .sum()
                / totalWeight;
    }

    static int moves(int[] plan) {
        return (int) IntStream.range(1, plan.length)
                .filter(step -> plan[step] != plan[step - 1])
                .count();
    }

    int[] fixed(int zone) {
        int[] plan = new int[series.steps()];
        Arrays.fill(plan, zone);
        return plan;
    }

    int bestFixedZone() {
        return indexOfMinimum(IntStream.range(0, series.zones().size())
                .mapToDouble(zone -> mean(fixed(zone)))
                .toArray());
    }

    /**
     * Returns the zone index for each time step that gives the lowest total cost, found by dynamic programming. If
     * staying and moving cost the same, the component stays.
     */
    int[] optimum() {
        int zones = series.zones().size();
        double[] cost = new double[zones];
        double[] leaving = new double[zones];
        int[][] predecessor = new int[series.steps()][zones];
        for (int step = 0; step < series.steps(); step++) {
            for (int zone = 0; zone < zones; zone++) {
                leaving[zone] = cost[zone] + moveCost(step, zone);
            }
            int other = indexOfMinimum(leaving);
            for (int zone = 0; zone < zones; zone++) {
                predecessor[step][zone] = cost[zone] <= leaving[other] + ROUNDING ? zone : other;
                cost[zone] = Math.min(cost[zone], leaving[other]) + series.value(step, zone) * weights[step];
            }
        }
        int[] plan = new int[series.steps()];
        plan[plan.length - 1] = indexOfMinimum(cost);
        for (int step = plan.length - 1; step > 0; step--) {
            plan[step - 1] = predecessor[step][plan[step]];
        }
        return plan;
    }

    private double moveCost(int step, int from) {
        return Math.max(0, series.value(step, from)) * stepsPerMove;
    }

    private static int indexOfMinimum(double[] values) {
        int least = 0;
        for (int i = 1; i < values.length; i++) {
            least = values[i] < values[least] ? i : least;
        }
        return least;
    }
}
