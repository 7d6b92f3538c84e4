package io.qonnect.client.analysis.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
import org.junit.jupiter.params.provider.CsvSource;

class JobBacktestTest {
    private static final Duration HOUR = Duration.ofHours(1);

    /** Ten days in which the two hours from noon cost 20, and all others 100. */
    private static final MetricSeries SOLAR = new MetricSeries(
            List.of("south"),
            Stream.iterate(Instant.parse("2025-03-01T00:00:00Z"), time -> time.plus(HOUR))
                    .limit(240)
                    .map(time -> new MetricSeries.Step(time, time.plus(HOUR)))
                    .toList(),
            IntStream.range(0, 240)
                    .mapToObj(hour -> new double[] {hour % 24 / 2 == 6 ? 20 : 100})
                    .toArray(double[][]::new));

    /** Without announcements, the first day has no forecast. */
    @ParameterizedTest
    @CsvSource({"true, 0.99, 1.01", "false, 0.85, 0.95"})
    void waitsForNoon(boolean announced, double least, double most) {
        BacktestSettings settings = new BacktestSettings("energy.price", "EUR/MWh", Duration.ZERO, announced, null);
        JobBacktest.Means means =
                JobBacktest.run(settings, SOLAR, HOUR, Duration.ofDays(1), 0).anyZone();

        assertThat(means.optimum()).isEqualTo(20);
        assertThat(means.usualStartHour()).isEqualTo(12);
        assertThat(means.shareOfSaving()).isBetween(least, most);
    }
}
