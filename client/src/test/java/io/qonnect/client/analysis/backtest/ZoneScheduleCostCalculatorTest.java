package io.qonnect.client.analysis.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ZoneScheduleCostCalculatorTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration HALF = Duration.ofMinutes(30);
    private static final BacktestSettings PRICES = new BacktestSettings("energy.price", "EUR/MWh", HALF, true, null);
    private static final Instant START = Instant.parse("2025-03-01T00:00:00Z");

    @Test
    void oldCopyRunsOnAtTheValueOfTheStepInWhichTheMoveBegins() {
        ZoneScheduleCostCalculator costs =
                new ZoneScheduleCostCalculator(series(HOUR, new double[][] {{10, 50}, {80, 20}}), HALF);
        assertThat(costs.mean(new int[] {0, 1})).isEqualTo((10 + 20 + 80 / 2.0) / 2);
    }

    @Test
    void moveEarnsNothingAtANegativePrice() {
        ZoneScheduleCostCalculator costs =
                new ZoneScheduleCostCalculator(series(HOUR, new double[][] {{10, 50}, {-8, -20}}), HALF);
        assertThat(costs.mean(new int[] {0, 1})).isEqualTo((10 - 20) / 2.0);
    }

    @Test
    void quarterHoursCostTheSameAsTheHoursThatTheyRepeat() {
        double[] first = {10, 50};
        double[] second = {80, 20};
        double[][] quarters = {first, first, first, first, second, second, second, second};
        ZoneScheduleCostCalculator costs =
                new ZoneScheduleCostCalculator(series(Duration.ofMinutes(15), quarters), HALF);
        assertThat(costs.mean(new int[] {0, 0, 0, 0, 1, 1, 1, 1})).isEqualTo((10 + 20 + 80 / 2.0) / 2);
    }

    @Test
    void optimumIsTheCheapestOfAllPlans() {
        Random random = new Random(1);
        for (int run = 0; run < 100; run++) {
            double[][] values = new double[6][];
            Arrays.setAll(values, step -> random.doubles(2, -20, 100).toArray());
            ZoneScheduleCostCalculator costs =
                    new ZoneScheduleCostCalculator(series(HOUR, values), Duration.ofMinutes(random.nextInt(120)));
            double cheapest = IntStream.range(0, 1 << values.length)
                    .mapToObj(bits -> IntStream.range(0, values.length)
                            .map(step -> (bits >> step) & 1)
                            .toArray())
                    .mapToDouble(costs::mean)
                    .min()
                    .orElseThrow();
            assertThat(costs.mean(costs.optimum())).isCloseTo(cheapest, within(1e-9));
        }
    }

    @Test
    void optimumStaysWhereAMoveGainsNothing() {
        ZoneScheduleCostCalculator costs =
                new ZoneScheduleCostCalculator(series(HOUR, new double[][] {{5, 1}, {0, 0}, {5, 1}}), HALF);
        assertThat(costs.optimum()).containsExactly(1, 1, 1);
    }

    @Test
    void comparesAPlanWithTheBestFixedZoneAndTheOptimum() {
        MetricSeries series = series(HOUR, new double[][] {{10, 90}, {10, 90}, {80, 20}, {80, 20}, {60, 20}});
        Backtest.Result late = new Backtest(PRICES, series, charged -> new int[] {0, 0, 0, 1, 1}).result();
        assertThat(late.bestFixed()).isEqualTo(48);
        assertThat(late.bestFixedZone()).isEqualTo("a");
        assertThat(late.optimum()).isEqualTo(24);
        assertThat(late.optimumMoves()).isEqualTo(1);
        assertThat(late.mean()).isEqualTo(36);
        assertThat(late.moves()).isEqualTo(1);
        assertThat(late.shareOfSaving()).isEqualTo(0.5);
        assertThat(late.zones()).extracting(Backtest.Zone::shareOfTime).containsExactly(0.6, 0.4);
    }

    @Test
    void weighsAStepByItsLengthAndAGapNotAtAll() {
        List<MetricSeries.Step> steps = List.of(
                new MetricSeries.Step(START, START.plus(Duration.ofHours(3))),
                new MetricSeries.Step(START.plus(Duration.ofHours(9)), START.plus(Duration.ofHours(10))));
        Backtest backtest = new Backtest(
                PRICES, new MetricSeries(List.of("a", "b"), steps, new double[][] {{10, 40}, {80, 20}}), charged ->
                        new int[] {0, 1});
        assertThat(backtest.result().bestFixed()).isEqualTo((3 * 10 + 80) / 4.0);
        assertThat(backtest.result().mean()).isEqualTo((3 * 10 + 20 + 80 / 2.0) / 4);
        assertThat(backtest.result().zones().get(0).shareOfTime()).isEqualTo(0.75);
        assertThat(Arrays.stream(backtest.presence(0)).average()).hasValue(0.75);
    }

    @Test
    void hasNoShareWhenNothingCanBeSaved() {
        MetricSeries series = series(HOUR, new double[][] {{1, 2}, {1, 2}});
        assertThat(new Backtest(PRICES, series, charged -> new int[2]).result().shareOfSaving())
                .isNull();
    }

    private static MetricSeries series(Duration step, double[][] values) {
        return new MetricSeries(
                List.of("a", "b"),
                IntStream.range(0, values.length)
                        .mapToObj(i -> new MetricSeries.Step(
                                START.plus(step.multipliedBy(i)), START.plus(step.multipliedBy(i + 1L))))
                        .toList(),
                values);
    }
}
