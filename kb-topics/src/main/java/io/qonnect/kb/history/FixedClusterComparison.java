package io.qonnect.kb.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How much more a group of components would have used in one period, had it been in one cluster all the time. Readers add up the periods, and take the cluster with the lowest sum as the best fixed cluster.
 *
 * @param group identifies the components of an application that may run in the same clusters
 * @param unit as {@link EstimatedConsumption#byUnit} names it
 * @param extra by cluster; negative = that cluster would have used less
 * @param others the least that any cluster would have added that is left out to save space; null = none is left out, so a cluster that is not listed lacked a value or could not take the group
 * @param atLeast the listed clusters whose amount is a lower bound, because they were left out of a part of the period
 */
public record FixedClusterComparison(
        String group,
        String unit,
        Map<String, Double> extra,
        @Nullable Double others,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> atLeast) {
    public FixedClusterComparison {
        extra = extra == null ? Map.of() : Map.copyOf(extra);
        atLeast = atLeast == null ? Set.of() : Set.copyOf(atLeast);
    }

    /** Returns the clusters in a fixed order, so that equal comparisons are encoded alike and compress well. */
    @JsonProperty("extra")
    Map<String, Double> sortedExtra() {
        return new TreeMap<>(extra);
    }

    /** Returns the clusters with their amounts, the lowest first. */
    public List<Map.Entry<String, Double>> ranked() {
        return extra.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .toList();
    }

    /** Returns a comparison that lists only the best clusters, and bounds the rest by {@link #others}. */
    public FixedClusterComparison limitedTo(int clusters) {
        if (extra.size() <= clusters) {
            return this;
        }
        List<Map.Entry<String, Double>> ranked = ranked();
        Map<String, Double> best =
                ranked.stream().limit(clusters).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        double next = ranked.get(clusters).getValue();
        return new FixedClusterComparison(
                group,
                unit,
                best,
                others == null ? next : Math.min(others, next),
                atLeast.stream().filter(best::containsKey).collect(Collectors.toSet()));
    }
}
