package io.qonnect.kb.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ScoreSheet} with which the lead weighs traffic against what components cost. Scores cannot serve for that, because they do not say how much money a component stands for.
 *
 * @param currency of all amounts, which are per hour
 * @param egress the prices of traffic, by cluster
 * @param components the costs of the components that call or are called, by name
 */
public record CostSheet(String currency, Map<String, EgressPrices> egress, Map<String, ComponentCosts> components) {
    public CostSheet {
        egress = Collections.unmodifiableMap(new TreeMap<>(egress));
        components = Collections.unmodifiableMap(new TreeMap<>(components));
    }

    /**
     * What one component costs in each of its listed candidates.
     *
     * @param from the cluster from which savings and gains are computed; empty = the component has none or several
     */
    public record ComponentCosts(String from, Map<String, ClusterCost> clusters) {
        public ComponentCosts {
            clusters = Collections.unmodifiableMap(new TreeMap<>(clusters));
        }
    }

    /**
     * What a component costs in one cluster, and how the cluster does in the objectives other than cost.
     *
     * @param perHour without traffic; null = not known
     * @param otherPoints the sum of the other objectives' weighted scores
     * @param saving the money per hour that a move to the cluster is sure to save; negative = the move costs money
     * @param otherGain the gain that such a move is sure to bring in the other objectives, from -1 to 1
     */
    public record ClusterCost(
            @Nullable Double perHour,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) double otherPoints,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) double saving,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) double otherGain) {}

    /** Returns a cluster's prices of traffic, which are empty if the sheet does not list the cluster. */
    public EgressPrices egressOf(String cluster) {
        return egress.getOrDefault(cluster, new EgressPrices(cluster, null, Map.of()));
    }

    /** Returns what a component costs in a cluster; empty = the cluster is no listed candidate. */
    public Optional<ClusterCost> costOf(String component, String cluster) {
        return Optional.ofNullable(components.get(component))
                .map(costs -> costs.clusters().get(cluster));
    }
}
