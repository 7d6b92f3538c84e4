package io.qonnect.qos.pool;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.cluster.ClusterProfile;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** Keeps the views of the latest profile of each cluster. Scoring asks for the same few views for every application, and computing one costs many times as much as the charge. Thread safe. */
final class NodePoolViewCache {
    private static final int MAX_CLUSTERS = 2_000;
    private static final int MAX_VIEWS_OF_A_CLUSTER = 32;

    private record Views(ClusterProfile profile, Map<NodeNeeds, ClusterProfile> byNeeds) {}

    private final Map<String, Views> byCluster = new HashMap<>();

    /** Returns the view that {@code compute} gives, or has given for this very profile and needs that select the same pools. */
    @SuppressWarnings("ReferenceEquality") // comparing the contents of two profiles would cost as much as a view
    synchronized ClusterProfile get(
            ClusterProfile cluster, NodeNeeds needs, BiFunction<ClusterProfile, NodeNeeds, ClusterProfile> compute) {
        if (byCluster.size() > MAX_CLUSTERS) {
            byCluster.clear();
        }
        Map<NodeNeeds, ClusterProfile> views = byCluster.compute(
                        cluster.cluster(),
                        (name, old) ->
                                old != null && old.profile == cluster && old.byNeeds.size() <= MAX_VIEWS_OF_A_CLUSTER
                                        ? old
                                        : new Views(cluster, new HashMap<>()))
                .byNeeds;
        return views.computeIfAbsent(needs.simplifiedFor(cluster.pools()), key -> compute.apply(cluster, key));
    }
}
