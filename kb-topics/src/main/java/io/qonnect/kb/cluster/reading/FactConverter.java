package io.qonnect.kb.cluster.reading;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.util.List;
import java.util.Map;

/**
 * Parses the metric values that operators declare for a cluster, and converts a cluster's prices to another currency.
 */
public final class FactConverter {
    /** The {@link Fact#source} of a value that an operator has declared. */
    public static final String DECLARED = "declared";

    private FactConverter() {}

    /** Parses a metric value that an operator has declared; Unknown if the text cannot be read. */
    public static Fact declared(String metric, String text) {
        ParsedQuantity<Amount> parsed = LenientMetricValueParser.parse(metric, text);
        return parsed.value()
                .map(amount -> new Fact(amount.value(), amount.unit(), FactState.Fresh, DECLARED, null, null))
                .orElseGet(() -> Fact.unknown(
                        Metric.byId(metric).map(Metric::unit).orElse(""),
                        DECLARED,
                        "declared " + metric + " " + parsed.problem()));
    }

    /**
     * Converts the node and electricity prices in the map by the exchange rate in the same map, even if that rate is
     * stale. For example, {@code 0.92 EUR/USD} turns prices in dollars into euros and leaves other currencies
     * unchanged.
     */
    public static void convert(Map<String, Fact> facts) {
        Fact rate = facts.get(Metric.EXCHANGE_RATE.id());
        Double factor = rate == null ? null : rate.value();
        if (rate == null || factor == null) {
            return;
        }
        String to = PriceUnitParser.currency(rate.unit());
        String from = rate.unit().substring(to.length() + 1);
        for (Metric price : List.of(Metric.COST, Metric.ENERGY_PRICE)) {
            facts.computeIfPresent(
                    price.id(),
                    (metric, fact) -> PriceUnitParser.currency(fact.unit()).equals(from)
                            ? fact.converted(factor, to + fact.unit().substring(from.length()))
                            : fact);
        }
    }
}
