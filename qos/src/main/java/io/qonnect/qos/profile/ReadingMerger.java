package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Adds the values from the topic {@code readings}, such as electricity prices, to a {@link ClusterProfile}. They
 * override values that nodes report, but not values that the operator declared in the cluster's registration.
 *
 * <p>If several time series supply the same metric, a fresh value wins over a stale or unknown one. Next, the series
 * that selects the cluster most specifically wins. The alphabetically first source name breaks any remaining tie.
 */
final class ReadingMerger {

    /** The value of a series, and whether its source gave one at all. An impossible value was given, but is unknown. */
    private record Match(ReadingSeries series, Fact fact, boolean given) {}

    private static final Comparator<Match> BEST_FIRST = Comparator.comparing((Match match) -> match.fact.state())
            .thenComparingInt(match -> -match.series.subject().specificity())
            .thenComparing(match -> match.series.source());

    private ReadingMerger() {}

    static ClusterProfile of(ClusterProfile profile, Collection<ReadingSeries> all, Instant now) {
        Map<String, Match> best = new TreeMap<>();
        all.stream().filter(series -> series.subject().matches(profile)).forEach(series -> {
            Fact said = series.fact(now);
            Fact fact = FactConverter.ifPossible(series.metric(), said);
            best.merge(
                    slot(series.metric(), fact),
                    new Match(series, fact, said.value() != null),
                    BinaryOperator.minBy(BEST_FIRST));
        });
        Map<String, Fact> facts = new TreeMap<>();
        profile.facts()
                .forEach((metric, fact) -> facts.put(
                        slot(metric, fact),
                        FactConverter.ifPossible(metric, fact).withOverriddenReading(null)));
        best.forEach((metric, match) ->
                facts.merge(metric, match.fact, (own, reading) -> winner(own, reading, match.given)));
        nameFirstRate(facts);
        FactConverter.convert(facts);
        return profile.withFacts(facts);
    }

    /** Returns the value that counts. A broken meter hides a label too, because the label would be compared with the other clusters' meters. */
    private static Fact winner(Fact own, Fact reading, boolean given) {
        if (!own.source().equals(FactConverter.DECLARED) && given) {
            return reading;
        }
        return own.withOverriddenReading(
                Fact.builder(reading.value(), reading.unit(), reading.state(), reading.source())
                        .observedAt(reading.observedAt())
                        .problem(reading.problem())
                        .build());
    }

    /** Returns the id under which values compete. Exchange rates compete only with those of the same two currencies. */
    private static String slot(String metric, Fact fact) {
        return FactConverter.isRate(metric) && fact.value() != null
                ? Metric.EXCHANGE_RATE.variant(FactConverter.currencyPair(fact.unit()))
                : metric;
    }

    /** Gives the first rate the plain id {@code exchange.rate}, so that a cluster with one rate shows it under that id. */
    private static void nameFirstRate(Map<String, Fact> facts) {
        facts.keySet().stream()
                .filter(metric -> FactConverter.isRate(metric)
                        && Objects.requireNonNull(facts.get(metric)).value() != null)
                .findFirst()
                .ifPresent(first -> facts.put(Metric.EXCHANGE_RATE.id(), facts.remove(first)));
    }
}
