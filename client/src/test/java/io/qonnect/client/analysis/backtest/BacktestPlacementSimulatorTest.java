package io.qonnect.client.analysis.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
import org.junit.jupiter.params.provider.CsvSource;

class BacktestPlacementSimulatorTest {
    @ParameterizedTest
    @CsvSource({"60, 5", "60, 30", "15, 30", "15, 0", "1, 5"})
    void skipsOnlyStepsInWhichTheRulesStay(int stepMinutes, int moveMinutes) {
        Random random = new Random(stepMinutes + moveMinutes);
        double[][] values = new double[300][3];
        for (int step = 0; step < values.length; step++) {
            for (int zone = 0; zone < 3; zone++) {
                // prices stay for a while, often equal each other, and may be negative
                values[step][zone] =
                        step > 0 && random.nextInt(4) > 0 ? values[step - 1][zone] : 20 * random.nextInt(10) - 20;
            }
        }
        Duration length = Duration.ofMinutes(stepMinutes);
        MetricSeries series = new MetricSeries(
                List.of("a", "b", "c"),
                Stream.iterate(Instant.parse("2025-03-01T00:00:00Z"), time -> time.plus(length))
                        .limit(values.length)
                        .map(time -> new MetricSeries.Step(time, time.plus(length)))
                        .toList(),
                values);
        BacktestSettings settings =
                new BacktestSettings("energy.price", "EUR/MWh", Duration.ofMinutes(moveMinutes), true, null);
        int[] plan = BacktestPlacementSimulator.run(settings, series);
        assertThat(ZoneScheduleCostCalculator.moves(plan)).isGreaterThan(5);
        assertThat(plan).containsExactly(BacktestPlacementSimulator.runWithoutShortcut(settings, series));
    }
}
