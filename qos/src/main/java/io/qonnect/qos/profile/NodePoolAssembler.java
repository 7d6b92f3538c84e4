package io.qonnect.qos.profile;

import io.qonnect.demand.nodes.DeclaredNodeSize;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.DeclaredPool;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodePriceKey;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.qos.profile.NodePoolReadingMerger.Match;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds its {@link NodePool}s to a {@link ClusterProfile}, with the readings that name their nodes. */
final class NodePoolAssembler {

    private static final String DECLARED = " (declared)";

    private NodePoolAssembler() {}

    /**
     * Returns the profile with its pools.
     *
     * @param profile the profile with the readings that hold for all nodes
     * @param ofNodes the series that hold for some nodes, of all clusters
     */
    static ClusterProfile of(
            ClusterProfile profile, ClusterState state, Collection<ReadingSeries> ofNodes, Instant now) {
        List<Match> values = Stream.concat(
                        ofNodes.stream()
                                .filter(one -> one.subject().matches(profile))
                                .map(one -> new Match(one.subject(), one.metric(), one.fact(now))),
                        Stream.ofNullable(state.registration()).flatMap(NodePoolAssembler::listedPrices))
                .toList();
        Set<String> selectedLabels = values.stream()
                .flatMap(one -> one.nodes().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        List<NodeReport> nodes =
                state.nodes().stream().filter(NodeReport::takesSomePods).toList();
        ClusterProfile last = Objects.requireNonNullElse(state.lastPublished(), profile);
        boolean elastic =
                profile.hasElasticNodes() || nodes.stream().anyMatch(node -> node.label(NodeLabels.PROVIDER) != null);

        List<NodePool> earlier = elastic || nodes.isEmpty()
                ? last.pools().stream()
                        .filter(pool -> !pool.name().endsWith(DECLARED))
                        .toList()
                : List.of();
        Map<String, DeclaredPool> declared = Optional.ofNullable(state.registration())
                .map(ClusterRegistration::pools)
                .orElse(Map.of());
        NodePoolGrouper grouper = new NodePoolGrouper(nodes, selectedLabels, elastic, state.measuredAreStale());
        List<NodePool> pools = new ArrayList<>(
                values.isEmpty() && earlier.isEmpty() && declared.isEmpty() && grouper.areOrdinaryAndAlike()
                        ? List.of()
                        : grouper.pools());
        pools.addAll(state.poolMemory().emptied(earlier, pools, grouper.kindsByNode(), now));
        declared.forEach((name, pool) -> pools.add(withoutNodes(name, pool)));
        if (pools.isEmpty() || (pools.size() == 1 && values.isEmpty() && grouper.areOrdinaryAndAlike())) {
            return profile;
        }
        List<NodePool> valued = NodePoolLimiter.limit(NodePoolReadingMerger.merge(profile, pools, values), elastic);
        return NodePoolReadingMerger.withOrdinaryValues(profile.withPools(valued));
    }

    /** Returns the declared prices of instance types as readings that never expire. */
    private static Stream<Match> listedPrices(ClusterRegistration cluster) {
        return cluster.prices().entrySet().stream()
                .flatMap(price -> LenientMetricValueParser.parse(Metric.COST.id(), price.getValue()).value().stream()
                        .map(amount -> new Match(
                                new ReadingSubject(cluster.name(), null, null, NodePriceKey.labels(price.getKey())),
                                Metric.COST.id(),
                                Fact.builder(amount.value(), amount.unit(), FactState.Fresh, NodePriceKey.SOURCE)
                                        .build())));
    }

    /** Returns the nodes that a declared pool may add, so that readings and estimates can price them. */
    private static NodePool withoutNodes(String name, DeclaredPool pool) {

        List<String> unknown = DeclaredPool.IMPLICIT_LABELS.stream()
                .filter(key -> !pool.labels().containsKey(key))
                .toList();
        return new NodePool(
                name + DECLARED,
                0,
                NodeLabels.normalise(pool.labels(), ""),
                unknown,
                pool.taints(),
                DeclaredNodeSize.resources(pool),
                DeclaredNodeSize.gpus(pool),
                Map.of(),
                null);
    }
}
