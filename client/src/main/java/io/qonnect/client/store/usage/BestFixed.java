package io.qonnect.client.store.usage;

import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The comparison with the best fixed clusters in hindsight. Money, energy and carbon each have their own best cluster.
 *
 * @param saved what the best fixed clusters would have used, minus the usage; a loss is negative
 * @param clusters by quantity, the best clusters. An application has several if its components may not run in the same clusters
 * @param atLeast the quantities whose saving is a lower bound, because the history listed only the best few clusters of each period
 */
public record BestFixed(EstimatedConsumption saved, Map<String, Set<String>> clusters, Set<String> atLeast) {
    static final BestFixed NONE = new BestFixed(EstimatedConsumption.NONE, Map.of(), Set.of());

    /** Returns the result for one group and unit; empty = no cluster was a candidate all the time. */
    static Optional<BestFixed> of(FixedClusterComparison comparison) {
        String quantity = EstimatedConsumption.quantityOf(comparison.unit());
        OptionalDouble least = Stream.concat(
                        comparison.extra().values().stream(), Stream.ofNullable(comparison.others()))
                .mapToDouble(Double::doubleValue)
                .min();
        if (least.isEmpty()) {
            return Optional.empty();
        }
        double lowest = least.getAsDouble();
        EstimatedConsumption saved = EstimatedConsumption.of(comparison.unit(), lowest);
        return Optional.of(comparison.ranked().stream()
                .filter(cluster ->
                        cluster.getValue() <= lowest && !comparison.atLeast().contains(cluster.getKey()))
                .findFirst()
                .map(best -> new BestFixed(saved, Map.of(quantity, Set.of(best.getKey())), Set.of()))
                .orElseGet(() -> new BestFixed(saved, Map.of(), Set.of(quantity))));
    }

    BestFixed plus(BestFixed other) {
        Set<String> bounded = new TreeSet<>(atLeast);
        bounded.addAll(other.atLeast);
        return new BestFixed(saved.plus(other.saved), UsageNotes.union(clusters, other.clusters), bounded);
    }
}
