package io.qonnect.streams.assess;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.reading.FactConverter;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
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

    private record Match(ReadingSeries series, Fact fact) {}

    private static final Comparator<Match> BEST_FIRST = Comparator.comparing((Match match) -> match.fact.state())
            .thenComparing(match -> -match.series.subject().specificity())
            .thenComparing(match -> match.series.source());

    private ReadingMerger() {}

    static ClusterProfile of(ClusterProfile profile, Collection<ReadingSeries> all, Instant now) {
        Map<String, Match> best = new TreeMap<>();
        all.stream()
                .filter(series -> series.subject().matches(profile))
                .forEach(series -> best.merge(
                        series.metric(), new Match(series, series.fact(now)), BinaryOperator.minBy(BEST_FIRST)));
        Map<String, Fact> facts = new TreeMap<>(profile.facts());
        facts.replaceAll((metric, fact) -> fact.withOverriddenReading(null));
        best.forEach((metric, match) -> facts.merge(metric, match.fact, ReadingMerger::winner));
        FactConverter.convert(facts);
        return profile.withFacts(facts);
    }

    private static Fact winner(Fact own, Fact reading) {
        if (!own.source().equals(FactConverter.DECLARED) && reading.value() != null) {
            return reading;
        }
        return own.withOverriddenReading(new Fact(
                reading.value(),
                reading.unit(),
                reading.state(),
                reading.source(),
                reading.observedAt(),
                reading.problem()));
    }
}
