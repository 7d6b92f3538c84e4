package io.qonnect.qos.pool;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.reading.FactConverter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Fills in the values that nothing else states, for each kind of node in a cluster and for the cluster as a whole. */
public final class LastResortFacts {
    private LastResortFacts() {}

    /**
     * Returns the cluster with the values that it and its pools lacked. Every value that is there stays, unless it is unknown. The cluster itself gets the mean of the pools by which an ordinary pod is priced.
     *
     * @param supplier returns the values for some like nodes, by metric id. It is called for each pool, or once for all nodes
     */
    public static ClusterProfile fill(ClusterProfile cluster, Function<NodePool, Map<String, Fact>> supplier) {
        Map<String, Fact> facts = new TreeMap<>(cluster.facts());
        if (cluster.pools().isEmpty()) {
            supplier.apply(NodePool.ofAllNodes(cluster)).forEach((metric, fact) -> fill(facts, metric, fact));
            return cluster.withFacts(facts);
        }
        List<NodePool> pools = cluster.pools().stream()
                .map(pool -> {
                    Map<String, Fact> own = new TreeMap<>(pool.facts());
                    supplier.apply(pool).forEach((metric, fact) -> {
                        if (cluster.fact(metric).value() == null || NodePoolView.isByPool(cluster, metric)) {
                            fill(own, metric, fact);
                        }
                    });
                    return pool.withFacts(own);
                })
                .toList();
        PoolMix ordinary =
                PoolMix.of(cluster.withPools(pools), NodeNeeds.NONE).orElseGet(() -> new PoolMix(pools, true));
        pools.stream()
                .flatMap(pool -> pool.facts().keySet().stream())
                .distinct()
                .forEach(metric -> ordinary.fact(metric)
                        .filter(fact -> fact.isUsable() || !NodePool.METRICS.contains(metric))
                        .ifPresent(fact -> fill(facts, metric, fact)));
        return cluster.withFacts(facts)
                .withPools(
                        pools.stream().map(LastResortFacts::withPoolMetricsOnly).toList());
    }

    private static void fill(Map<String, Fact> facts, String metric, Fact fact) {
        facts.merge(metric, fact, LastResortFacts::winner);
    }

    /** Returns the value that counts. A reading that has failed stays visible behind the supplied value. */
    private static Fact winner(Fact own, Fact supplied) {
        if (own.value() != null || supplied.value() == null || own.source().equals(FactConverter.DECLARED)) {
            return own;
        }
        return supplied.withOverriddenReading(own.isReading() ? own : own.hidden());
    }

    private static NodePool withPoolMetricsOnly(NodePool pool) {
        Map<String, Fact> facts = new TreeMap<>(pool.facts());
        facts.keySet().retainAll(NodePool.METRICS);
        return pool.withFacts(facts);
    }
}
