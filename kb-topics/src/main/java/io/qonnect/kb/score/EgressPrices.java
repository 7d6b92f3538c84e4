package io.qonnect.kb.score;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster charges for a GB that leaves it, by the last known values.
 *
 * @param region the cluster's region, by which other clusters may price it as a destination; null = not known
 * @param prices by metric id: {@code cost.egress} and {@code cost.egress.DESTINATION}
 */
public record EgressPrices(String cluster, @Nullable String region, Map<String, Price> prices) {
    private static final String METRIC = Metric.EGRESS.id();

    /**
     * The price of one GB.
     *
     * @param perGigabyte null = the metric is set, but its value is not known
     */
    public record Price(@Nullable Double perGigabyte, String currency) {}

    public EgressPrices {
        prices = Collections.unmodifiableMap(new TreeMap<>(prices));
    }

    public static EgressPrices of(ClusterProfile cluster) {
        Map<String, Price> prices = new TreeMap<>();
        cluster.facts().forEach((metric, fact) -> {
            if (isPrice(metric)) {
                prices.put(metric, new Price(fact.value(), PriceUnitParser.currency(fact.unit())));
            }
        });
        return new EgressPrices(cluster.cluster(), cluster.labels().getOrDefault("region", cluster.region()), prices);
    }

    /** Whether a metric is a price of traffic, for any destination. */
    public static boolean isPrice(String metric) {
        return metric.equals(METRIC) || metric.startsWith(METRIC + ".");
    }

    /** Returns the price for a destination: that for its name, else that for its region, else the general one. */
    public Optional<Price> to(EgressPrices destination) {
        Price general = prices.get(METRIC);
        if (general != null && prices.size() == 1) {
            return Optional.of(general);
        }
        return variant(destination.cluster())
                .or(() -> variant(destination.region()))
                .or(() -> Optional.ofNullable(general));
    }

    private Optional<Price> variant(@Nullable String destination) {
        return Optional.ofNullable(destination).map(Metric.EGRESS::variant).map(prices::get);
    }

    /** Whether a cluster has any price of traffic. */
    public static boolean areStated(ClusterProfile cluster) {
        return cluster.facts().keySet().stream().anyMatch(EgressPrices::isPrice);
    }
}
