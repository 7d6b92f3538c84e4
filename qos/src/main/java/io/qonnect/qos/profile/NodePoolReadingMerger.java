package io.qonnect.qos.profile;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodePriceKey;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.qos.pool.NodePoolView;
import io.qonnect.qos.pool.PoolMix;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds the readings that name some nodes to the {@link NodePool}s of these nodes.
 *
 * <p>As for clusters, a reading overrides a label, and a fresh reading wins over a stale one. A listed price gives way even to a stale reading, so that a silent source moves nothing. Next, the reading that names more node labels wins. A reading for the whole cluster holds only for the pools that have none of their own, and its node price not for GPU nodes: a source that prices pools gives the cluster the price of ordinary nodes. */
final class NodePoolReadingMerger {
    /** A value for some nodes of a cluster. */
    record Match(ReadingSubject subject, String metric, Fact fact) {
        Match {
            fact = FactConverter.ifPossible(metric, fact);
        }

        Map<String, String> nodes() {
            return Objects.requireNonNull(subject.nodes());
        }
    }

    private static final Comparator<Match> BEST_FIRST = Comparator.comparing(
                    (Match match) -> match.fact.value() == null)
            .thenComparing(match -> match.fact.source().equals(NodePriceKey.SOURCE))
            .thenComparing(match -> match.fact.state())
            .thenComparingInt(match -> -match.nodes().size())
            .thenComparingInt(match -> -match.subject.specificity())
            .thenComparing(match -> match.fact.source());

    private NodePoolReadingMerger() {}

    /**
     * Returns the pools with their readings, and with their prices in the cluster's currency.
     *
     * @param cluster the profile with the readings that hold for all nodes
     * @param values the values for some nodes of this cluster
     */
    static List<NodePool> merge(ClusterProfile cluster, List<NodePool> pools, List<Match> values) {
        List<Match> matches = values.stream()
                .filter(match -> pools.stream().anyMatch(pool -> pool.hasLabels(match.nodes())))
                .sorted(BEST_FIRST)
                .toList();
        Set<String> readByPool = matches.stream().map(match -> match.metric).collect(Collectors.toSet());
        return pools.stream()
                .map(pool -> pool.withFacts(facts(cluster, pool, matches, readByPool)))
                .toList();
    }

    /** Returns the cluster with the values of the pools by which an ordinary pod is priced, for the metrics of which pools have readings. Constraints and listings use these values. */
    static ClusterProfile withOrdinaryValues(ClusterProfile cluster) {
        Map<String, Fact> facts = new TreeMap<>(cluster.facts());
        PoolMix ordinary = PoolMix.of(cluster, NodeNeeds.NONE).orElseGet(() -> new PoolMix(cluster.pools(), true));
        for (String metric : NodePool.METRICS) {
            if (NodePoolView.isByPool(cluster, metric)
                    && ordinary.pools().stream()
                            .map(pool -> pool.facts().get(metric))
                            .anyMatch(fact -> fact != null && fact.isReading())) {
                ordinary.fact(metric).ifPresent(fact -> facts.put(metric, fact));
            }
        }
        return cluster.withFacts(facts);
    }

    private static Map<String, Fact> facts(
            ClusterProfile cluster, NodePool pool, List<Match> bestFirst, Set<String> readByPool) {
        Map<String, Fact> readings = new HashMap<>();
        bestFirst.stream()
                .filter(match -> pool.hasLabels(match.nodes()))
                .forEach(match -> readings.putIfAbsent(match.metric, match.fact));
        // the cluster's other values are needed for their exchange rates
        Map<String, Fact> facts = new TreeMap<>(cluster.facts());
        facts.keySet().removeAll(NodePool.METRICS);
        pool.facts().forEach((metric, fact) -> facts.put(metric, FactConverter.ifPossible(metric, fact)));
        for (String metric : NodePool.METRICS) {
            Fact ofAll = cluster.fact(metric);
            Fact own = readings.get(metric);
            if (own != null) {
                facts.merge(metric, own, (label, reading) -> reading.value() == null ? label : reading);
            } else if (ofAll.isReading()) {
                // a reading that is unknown here has hidden the labels of the cluster, as a broken meter does

                if (!readByPool.contains(metric)) {
                    facts.remove(metric);
                } else if (pool.gpus() == 0 || !metric.equals(Metric.COST.id())) {
                    facts.put(metric, ofAll);
                }
            }
        }
        FactConverter.convert(facts);
        facts.keySet().retainAll(NodePool.METRICS);
        return facts;
    }
}
