package io.qonnect.kb.reading;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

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
                .map(amount -> Fact.builder(amount.value(), amount.unit(), FactState.Fresh, DECLARED)
                        .build())
                .orElseGet(() -> Fact.unknown(
                        Metric.byId(metric).map(Metric::unit).orElse(""),
                        DECLARED,
                        "declared " + metric + " " + parsed.problem()));
    }

    /**
     * Converts all prices in the map by the exchange rates in the same map, even stale ones. For example, {@code 0.92 EUR/USD} turns prices in dollars into euros and leaves other currencies unchanged.
     */
    public static void convert(Map<String, Fact> facts) {
        if (facts.keySet().stream().anyMatch(FactConverter::isRate)) {
            CurrencyConverter converter = new CurrencyConverter(facts);
            facts.replaceAll((metric, fact) -> !isRate(metric)
                            && Metric.byId(metric).filter(Metric::isMoney).isPresent()
                    ? converter.convert(fact)
                    : fact);
        }
    }

    /** Whether a metric id is {@code exchange.rate} or one of its variants. */
    public static boolean isRate(String metric) {
        return metric.startsWith(Metric.EXCHANGE_RATE.id())
                && Metric.byId(metric).isPresent();
    }

    /** Names the two currencies of a rate's unit, whichever way the rate converts: {@code EUR-USD} for {@code USD/EUR}. */
    public static String currencyPair(String unit) {
        return Arrays.stream(unit.split("/")).sorted().collect(Collectors.joining("-"));
    }

    /** Returns a value, or Unknown if no running node can have it. */
    public static Fact ifPossible(String metric, Fact fact) {
        Double value = fact.value();
        boolean impossible = value != null
                && value == 0
                && (metric.equals(Metric.POWER.id()) || metric.equals(Metric.CORE_POWER.id()));
        return impossible
                ? Fact.unknown(
                        fact.unit(),
                        fact.source(),
                        (fact.isReading()
                                        ? "source " + fact.source() + " says"
                                        : "it is " + (fact.source().equals(DECLARED) ? "declared" : "reported") + " as")
                                + " 0 W, and a running node never draws 0 W. Check the meter")
                : fact;
    }
}
