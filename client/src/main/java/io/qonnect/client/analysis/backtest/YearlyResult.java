package io.qonnect.client.analysis.backtest;

import org.jspecify.annotations.Nullable;

/**
 * What a workload is charged in a year that goes on like the series.
 *
 * @param unit a currency, or {@code kgCO2eq}
 * @param watts what the workload draws; null = the metric is a price of nodes
 * @param rules the charge under the placement rules, with their moves, and with their traffic if the unit is a currency
 * @param averageZone the mean charge of staying in one zone, over all zones
 * @param savedByChoosing what staying in the best zone saves against {@code averageZone}
 * @param savedByFollowing what the rules save against staying in the best zone
 * @param traffic null = no price of traffic is known
 */
public record YearlyResult(
        String unit,
        double cores,
        @Nullable Double watts,
        double rules,
        double bestFixed,
        double optimum,
        double averageZone,
        double worstZone,
        double savedByChoosing,
        double savedByFollowing,
        @Nullable Traffic traffic) {
    /**
     * The traffic between the component and the best fixed zone.
     *
     * @param cost the price of a year's traffic under the rules
     * @param breakEvenBytesPerSecond the traffic at which the same moves would save nothing; null = they save no money
     */
    public record Traffic(
            double bytesPerSecond,
            double pricePerGigabyte,
            String currency,
            double cost,
            @Nullable Double breakEvenBytesPerSecond) {}
}
