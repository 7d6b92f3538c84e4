package io.qonnect.qos.pool;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.reading.FactConverter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Shows a cluster as if it had only the nodes by which a component is priced. */
public final class NodePoolView {
    /** The metrics whose value grows with the size of a node. */
    private static final List<Metric> PER_NODE =
            List.of(Metric.COST, Metric.POWER, Metric.IDLE_POWER, Metric.SPARE_CPU);

    private static final NodePoolViewCache CACHE = new NodePoolViewCache();

    private NodePoolView() {}

    /**
     * Returns the cluster with the pools that count for these needs, and with their node size, prices and power. The cluster is returned as it is if no pool has a value of its own.
     *
     * <p>A value that holds for the whole cluster is that of its mean node. It is scaled to the cores of the pools' nodes, so that a core keeps its price.
     */
    public static ClusterProfile of(ClusterProfile cluster, NodeNeeds needs) {
        return cluster.pools().isEmpty() ? cluster : CACHE.get(cluster, needs, NodePoolView::compute);
    }

    private static ClusterProfile compute(ClusterProfile cluster, NodeNeeds needs) {
        List<String> metrics = NodePool.METRICS.stream()
                .filter(metric -> isByPool(cluster, metric))
                .toList();
        if (metrics.isEmpty()) {
            return cluster;
        }
        Map<String, Fact> facts = new TreeMap<>(cluster.facts());
        Optional<PoolMix> mix = PoolMix.of(cluster, needs);
        mix.ifPresent(pools -> resize(facts, pools));
        for (String metric : metrics) {
            facts.put(
                    metric,
                    mix.flatMap(pools -> pools.fact(metric))
                            .orElseGet(() -> Fact.unknown(
                                    cluster.fact(metric).unit(),
                                    "none",
                                    mix.map(pools -> "pool "
                                                    + pools.pools().get(0).name() + " has no " + metric)
                                            .orElse("it has no node on which the pods can run"))));
        }
        return cluster.withFacts(facts).withPools(mix.map(PoolMix::pools).orElse(List.of()));
    }

    /** Returns the mean number of GPUs of the nodes that the values of a view describe; 0 = they have none, or the values are means over nodes with and without GPUs. */
    public static double gpusPerNode(ClusterProfile view) {
        boolean known = view.pools().stream().allMatch(pool -> pool.gpus() > 0) || isByPool(view, Metric.COST.id());
        return view.pools().isEmpty() || !known
                ? 0
                : new PoolMix(view.pools(), view.hasElasticNodes()).mean(NodePool::gpus);
    }

    /** Whether the pools' values of a metric count instead of the cluster's. A value that is declared for the cluster wins. */
    public static boolean isByPool(ClusterProfile cluster, String metric) {
        return cluster.pools().stream().anyMatch(pool -> pool.facts().containsKey(metric))
                && !isDeclared(cluster.facts().get(metric));
    }

    private static void resize(Map<String, Fact> facts, PoolMix pools) {
        Fact cpu = facts.get(Metric.CPU.id());
        // a declared size holds for all nodes, like every declared value
        if (isDeclared(cpu) || isDeclared(facts.get(Metric.MEMORY.id()))) {
            return;
        }
        double millicores = pools.mean(pool -> pool.size().cpuMillis());
        Double mean = cpu == null ? null : cpu.value();
        if (mean != null && mean > 0 && millicores > 0) {
            PER_NODE.forEach(metric ->
                    facts.computeIfPresent(metric.id(), (id, fact) -> fact.converted(millicores / mean, fact.unit())));
        }
        facts.put(Metric.CPU.id(), measured(Metric.CPU, millicores));
        facts.put(
                Metric.MEMORY.id(),
                measured(Metric.MEMORY, pools.mean(pool -> pool.size().memoryBytes())));
    }

    private static Fact measured(Metric metric, double value) {
        return Fact.builder(value, metric.unit(), FactState.Fresh, "measured").build();
    }

    private static boolean isDeclared(@Nullable Fact fact) {
        return fact != null && fact.source().equals(FactConverter.DECLARED);
    }
}
