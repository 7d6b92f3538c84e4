package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cost, power and emissions of one node of a cluster, from the last known values.
 *
 * @param money cost per hour, including electricity; null = not known
 * @param currency empty = the cost is not known
 * @param watts null = not known
 * @param grams gCO2eq per hour; null = not known
 */
public record NodeCostRates(
        @Nullable Double money,
        String currency,
        @Nullable Double watts,
        @Nullable Double grams) {

    /** Assumed power per core, used when no cluster reports the power of its nodes. */
    static final double ASSUMED_WATTS_PER_CORE = 10;

    /**
     * Returns the rates of one node of the cluster. If the node's power is unknown, cost and emissions are computed
     * with an assumed 10 W per core.
     */
    public static NodeCostRates of(ClusterProfile cluster) {
        Double watts = cluster.fact(Metric.POWER).value();
        double kilowatts =
                (watts == null ? ASSUMED_WATTS_PER_CORE * NodeUsageCalculator.cpuMillis(cluster) / 1000 : watts) / 1000;
        Fact node = cluster.fact(Metric.COST);
        Fact electricity = cluster.fact(Metric.ENERGY_PRICE);
        Double money = node.value();
        String currency = money == null ? "" : PriceUnitParser.currency(node.unit());
        Double price = electricity.value();
        if (price != null && !Double.isNaN(kilowatts)) {
            String other = PriceUnitParser.currency(electricity.unit());
            boolean addsUp = money == null || currency.equals(other);
            money = addsUp ? Double.valueOf(Objects.requireNonNullElse(money, 0.0) + kilowatts * price) : null;
            currency = addsUp ? other : "";
        }
        Double intensity = cluster.fact(Metric.CARBON).value();
        return new NodeCostRates(
                money, currency, watts, intensity == null || Double.isNaN(kilowatts) ? null : kilowatts * intensity);
    }
}
