package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.qos.pool.PoolMix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/** Bounds the number of a cluster's pools, since Karpenter may choose among hundreds of instance types. */
public final class NodePoolLimiter {
    /** The number of pools that are listed one by one. */
    public static final int MAX_SINGLE = 32;
    /** The number of pools into which the others are merged. */
    static final int MAX_MERGED = 8;

    private static final String REMAINDER = "(others) ";

    /** What decides, apart from labels, whether a pool counts for a pod. */
    record Use(boolean gpus, boolean spot, List<NodeTaint> taints) {
        static Use of(NodePool pool) {
            return new Use(pool.gpus() > 0, pool.hasSpotNodes(), pool.taints());
        }
    }

    private NodePoolLimiter() {}

    /** Returns the pools in the order of their names. Beyond the limit, the smallest are merged with those that serve the same pods. */
    static List<NodePool> limit(List<NodePool> pools, boolean elastic) {
        List<NodePool> bySize = pools.stream()
                .sorted(Comparator.comparingInt((NodePool pool) -> -pool.nodes())
                        .thenComparing(NodePool::name))
                .toList();
        List<NodePool> kept = new ArrayList<>(bySize.subList(0, Math.min(MAX_SINGLE, pools.size())));
        Map<Use, List<NodePool>> rest = new LinkedHashMap<>();
        bySize.stream()
                .skip(MAX_SINGLE)
                .filter(pool -> pool.nodes() > 0)
                .forEach(pool -> rest.computeIfAbsent(Use.of(pool), use -> new ArrayList<>())
                        .add(pool));
        rest.values().stream()
                .limit(MAX_MERGED)
                .forEach(like -> kept.add(merge(REMAINDER + (kept.size() - MAX_SINGLE + 1), like, elastic)));
        kept.sort(Comparator.comparing(NodePool::name));
        return kept;
    }

    /** Whether a pool was merged from several. */
    static boolean isRemainder(NodePool pool) {
        return pool.name().startsWith(REMAINDER);
    }

    private static NodePool merge(String name, List<NodePool> pools, boolean elastic) {
        NodePool first = pools.get(0);
        Map<String, String> labels = new TreeMap<>(first.labels());
        pools.forEach(pool -> labels.entrySet().retainAll(pool.labels().entrySet()));
        Set<String> mixed = new TreeSet<>(first.labels().keySet());
        mixed.addAll(first.mixedLabels());
        mixed.removeAll(labels.keySet());
        PoolMix mix = new PoolMix(pools, elastic);
        Map<String, Fact> facts = new TreeMap<>();
        NodePool.METRICS.forEach(metric -> mix.fact(metric).ifPresent(fact -> facts.put(metric, fact)));
        ToLongFunction<ToLongFunction<Resources>> mean =
                amount -> Math.round(mix.mean(pool -> (double) amount.applyAsLong(pool.size())));
        Resources size = new Resources(
                mean.applyAsLong(Resources::cpuMillis),
                mean.applyAsLong(Resources::memoryBytes),
                mean.applyAsLong(Resources::storageBytes),
                mean.applyAsLong(Resources::pods));
        return new NodePool(
                name,
                pools.stream().mapToInt(NodePool::nodes).sum(),
                labels,
                List.copyOf(mixed),
                first.taints(),
                size,
                (int) Math.round(mix.mean(NodePool::gpus)),
                facts,
                null);
    }
}
