package io.qonnect.streams.assess;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodePoolBuilder;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Adds its {@link NodePool}s to a {@link ClusterProfile}, with the readings that name their nodes.
 *
 * <p>A pool that an autoscaler has emptied is remembered. Otherwise a cluster would have one price while a component's pods keep the pool alive, and another price as soon as they leave.
 */
final class NodePoolAssembler {
    /** How long an emptied pool is remembered. */
    static final Duration REMEMBERED_FOR = Duration.ofDays(7);

    private NodePoolAssembler() {}

    /**
     * Returns the profile with its pools.
     *
     * @param profile the profile with the readings that hold for all nodes
     * @param ofNodes the series that hold for some nodes, of all clusters
     */
    static ClusterProfile of(
            ClusterProfile profile, ClusterState state, Collection<ReadingSeries> ofNodes, Instant now) {
        List<ReadingSeries> series =
                ofNodes.stream().filter(one -> one.subject().matches(profile)).toList();
        Set<String> selectedLabels = series.stream()
                .flatMap(one -> Objects.requireNonNull(one.subject().nodes()).keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        List<NodeReport> nodes =
                state.nodes().stream().filter(NodeReport::takesSomePods).toList();
        ClusterProfile last = Objects.requireNonNullElse(state.lastPublished(), profile);
        boolean elastic =
                profile.hasElasticNodes() || nodes.stream().anyMatch(node -> node.label(NodeLabels.PROVIDER) != null);
        // like the cluster's own values, the pools outlast a time in which no node is usable
        List<NodePool> earlier = elastic || nodes.isEmpty() ? last.pools() : List.of();
        List<NodePool> pools = new ArrayList<>(new NodePoolGrouper(selectedLabels, elastic, state.measuredAreStale())
                .group(nodes, !earlier.isEmpty()));
        pools.addAll(emptied(earlier, pools, nodes.isEmpty(), now));
        if (pools.isEmpty()
                || (pools.size() == 1
                        && series.isEmpty()
                        && !nodes.isEmpty()
                        && pools.get(0).gpus() == 0
                        && pools.get(0).taints().isEmpty())) {
            return profile;
        }
        List<NodePool> valued =
                NodePoolLimiter.limit(NodePoolReadingMerger.merge(profile, pools, series, now), elastic);
        return NodePoolReadingMerger.withOrdinaryValues(profile.withPools(valued));
    }

    /** Returns the earlier pools of which no node is left, without the values that are merged into them anew. */
    private static List<NodePool> emptied(
            List<NodePool> earlier, List<NodePool> present, boolean keepAll, Instant now) {
        Set<String> kinds = present.stream().map(NodePoolGrouper::kindOf).collect(Collectors.toSet());
        return earlier.stream()
                .filter(pool -> !kinds.contains(NodePoolGrouper.kindOf(pool)) && !NodePoolLimiter.isRemainder(pool))
                .filter(pool -> keepAll || pool.facts().values().stream().anyMatch(Fact::isUsable))
                .map(pool -> {
                    Map<String, Fact> facts = new TreeMap<>(pool.facts());
                    facts.values().removeIf(fact -> fact.isReading() || fact.isEstimate());
                    return new NodePoolBuilder()
                            .from(pool)
                            .nodes(0)
                            .facts(facts)
                            .emptySince(Objects.requireNonNullElse(pool.emptySince(), now))
                            .build();
                })
                .filter(pool -> keepAll
                        || Objects.requireNonNull(pool.emptySince())
                                .plus(REMEMBERED_FOR)
                                .isAfter(now))
                .toList();
    }
}
