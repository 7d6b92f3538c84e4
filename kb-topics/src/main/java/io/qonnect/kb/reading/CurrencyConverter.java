package io.qonnect.kb.reading;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Converts the prices of a cluster by its exchange rates. Currencies that the rates connect, directly or through others, all become one: the currency that no rate converts from. If several qualify, the euro is preferred, and otherwise the alphabetically first.
 */
final class CurrencyConverter {
    /** Bound for the product of chained rates, so that no converted price overflows. */
    private static final double MAX_FACTOR = 1e100;

    private record Rate(String to, String from, double factor) {}

    private record Conversion(String to, double factor) {}

    private final Map<String, Conversion> byCurrency = new HashMap<>();

    /** Creates a converter from the rates among a cluster's values, stale ones included. */
    CurrencyConverter(Map<String, Fact> facts) {
        List<Rate> rates = new ArrayList<>();
        facts.forEach((metric, fact) -> {
            Double factor = fact.value();
            if (factor != null && FactConverter.isRate(metric)) {
                String[] pair = fact.unit().split("/", 2);
                rates.add(new Rate(pair[0], pair[1], factor));
            }
        });
        rates.stream()
                .map(Rate::to)
                .sorted(Comparator.comparing((String to) ->
                                rates.stream().anyMatch(rate -> rate.from().equals(to)))
                        .thenComparing(to -> !to.equals("EUR"))
                        .thenComparing(to -> to))
                .forEach(target -> connect(target, rates));
    }

    /** Finds the factor of every currency that the rates connect with a target, by the shortest chain of rates. */
    private void connect(String target, List<Rate> rates) {
        if (byCurrency.putIfAbsent(target, new Conversion(target, 1)) != null) {
            return;
        }
        Deque<String> reached = new ArrayDeque<>(List.of(target));
        while (!reached.isEmpty()) {
            String currency = reached.remove();
            double factor = Objects.requireNonNull(byCurrency.get(currency)).factor();
            for (Rate rate : rates) {
                if (rate.to().equals(currency)
                        && byCurrency.putIfAbsent(rate.from(), new Conversion(target, factor * rate.factor()))
                                == null) {
                    reached.add(rate.from());
                } else if (rate.from().equals(currency)
                        && byCurrency.putIfAbsent(rate.to(), new Conversion(target, factor / rate.factor())) == null) {
                    reached.add(rate.to());
                }
            }
        }
    }

    /** Returns a price in its target currency. A price that no rate covers, or that the rates would make infinite, is returned unchanged. */
    Fact convert(Fact price) {
        String from = PriceUnitParser.currency(price.unit());
        Conversion conversion = byCurrency.get(from);
        return conversion == null || conversion.to().equals(from) || !(conversion.factor() < MAX_FACTOR)
                ? price
                : price.converted(
                        conversion.factor(), conversion.to() + price.unit().substring(from.length()));
    }
}
