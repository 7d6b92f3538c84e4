package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.NodePool;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Remembers the pools of one cluster that an autoscaler has emptied. Otherwise the cluster would have one price while a component's pods keep a pool alive, and another price as soon as they leave.
 *
 * <p>A pool is not remembered if it is unlikely to return: if its last node has turned into another kind, for example by a new label, or if a newer pool for the same pods has taken its place.
 */
public final class NodePoolMemory {
    /** How long an emptied pool is remembered. */
    public static final Duration REMEMBERED_FOR = Duration.ofDays(7);
    /** Pools that were first seen within this time of each other count as equally old, since an agent reports its nodes one by one. */
    private static final Duration SAME_AGE = Duration.ofSeconds(10);

    private final Map<String, Instant> kindsSince = new HashMap<>();
    private Map<String, String> kindsByNode = Map.of();

    /**
     * Notes the present nodes, and returns the earlier pools that have no node and still count. The values that Assess merges into a pool anew are taken out.
     *
     * @param kinds the kind of each present node, by node name
     */
    List<NodePool> emptied(List<NodePool> earlier, List<NodePool> present, Map<String, String> kinds, Instant now) {
        Set<String> presentKinds = Set.copyOf(kinds.values());
        presentKinds.forEach(kind -> kindsSince.putIfAbsent(kind, now));
        List<NodePool> emptied = earlier.stream()
                .filter(pool ->
                        !presentKinds.contains(NodePoolGrouper.kindOf(pool)) && !NodePoolLimiter.isRemainder(pool))
                // like the cluster's own values, the pools outlast any time in which no node is usable
                .filter(pool -> kinds.isEmpty() || mayReturn(pool, present, kinds, now))
                .map(pool -> withoutNodes(pool, now))
                .toList();
        kindsSince.keySet().retainAll(presentKinds);
        kindsByNode = kinds;
        return emptied;
    }

    private boolean mayReturn(NodePool pool, List<NodePool> present, Map<String, String> kinds, Instant now) {
        if (pool.facts().values().stream().noneMatch(Fact::isUsable)) {
            return false;
        }
        Instant emptySince = pool.emptySince();
        if (emptySince != null) {
            return emptySince.plus(REMEMBERED_FOR).isAfter(now);
        }
        String kind = NodePoolGrouper.kindOf(pool);
        boolean turned = kinds.keySet().stream().anyMatch(node -> kind.equals(kindsByNode.get(node)));
        boolean replaced = present.stream()
                .anyMatch(other -> NodePoolLimiter.Use.of(other).equals(NodePoolLimiter.Use.of(pool))
                        && since(other, now).isAfter(since(pool, now).plus(SAME_AGE)));
        return !turned && !replaced;
    }

    private Instant since(NodePool pool, Instant now) {
        return kindsSince.getOrDefault(NodePoolGrouper.kindOf(pool), now);
    }

    private static NodePool withoutNodes(NodePool pool, Instant now) {
        Map<String, Fact> facts = new TreeMap<>(pool.facts());
        facts.values().removeIf(fact -> fact.isReading() || fact.isEstimate());
        return pool.withNodes(0).withFacts(facts).withEmptySince(Objects.requireNonNullElse(pool.emptySince(), now));
    }
}
