package io.qonnect.client.analysis.backtest;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.Amount;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The component for which a backtest answers in money or kilograms.
 *
 * @param wattsPerCore what a core draws, with its share of idle power and cooling; null = the default of {@code ChargeCalculator}
 * @param nodeCores the cores of the node whose price a series of {@code cost.node} has
 * @param bytesPerSecond the traffic with something that stays in the best fixed zone, such as a database
 * @param egressPrice what a GB between two zones costs; null = not known, and there is no traffic
 */
public record BacktestWorkload(
        double cores,
        @Nullable Double wattsPerCore,
        double nodeCores,
        double bytesPerSecond,
        @Nullable Amount egressPrice) {
    /** The metrics whose values can be charged to a workload. */
    public static final List<Metric> METRICS =
            List.of(Metric.ENERGY_PRICE, Metric.CARBON, Metric.COST, Metric.CORE_COST);
}
