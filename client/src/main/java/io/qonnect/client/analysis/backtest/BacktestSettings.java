package io.qonnect.client.analysis.backtest;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a backtest assumes beside its series.
 *
 * @param metric the id of the metric, whose values are in {@code unit}
 * @param moveTime how long both copies run in a move
 * @param announced whether the rules know the values 12 hours ahead, as day-ahead markets publish them
 * @param workload null = the results are only means of the metric
 */
public record BacktestSettings(
        String metric,
        String unit,
        Duration moveTime,
        boolean announced,
        @Nullable BacktestWorkload workload) {}
