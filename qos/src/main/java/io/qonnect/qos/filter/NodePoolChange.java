package io.qonnect.qos.filter;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.qos.pool.NodePoolView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares two versions of a cluster's node pools as the pods of a component see them. Not thread safe. */
final class NodePoolChange {
    private final ClusterProfile before;
    private final ClusterProfile after;
    private final boolean empty;
    private final Map<NodeNeeds, ProfileChange> seen = new HashMap<>();

    NodePoolChange(ClusterProfile before, ClusterProfile after) {
        this.before = before;
        this.after = after;
        this.empty = before.pools().equals(after.pools())
                && (after.pools().isEmpty() || before.hasElasticNodes() == after.hasElasticNodes());
    }

    /** Whether the pools are the same. */
    boolean isEmpty() {
        return empty;
    }

    /** Returns the change of the values by which pods with these needs are charged. */
    ProfileChange seenBy(NodeNeeds needs) {
        return seen.computeIfAbsent(needs, key -> {
            ClusterProfile old = NodePoolView.of(before, key);
            ClusterProfile next = NodePoolView.of(after, key);
            // other GPUs per node change the share of the node's price that a GPU is charged
            boolean otherGpus = NodePoolView.gpusPerNode(old) != NodePoolView.gpusPerNode(next);
            return new ProfileChange(
                    (otherGpus ? old.withFacts(Map.of()) : old).withPools(List.of()), next.withPools(List.of()));
        });
    }

    /** Returns the new pools with their old values from the topic {@code readings}. */
    List<NodePool> withoutReadings() {
        return after.pools().stream()
                .map(pool -> {
                    Map<String, Fact> facts = new TreeMap<>(pool.facts());
                    facts.replaceAll((metric, fact) -> oldFact(pool, metric)
                            .filter(old -> old.course() != null && fact.course() != null)
                            .orElse(fact));
                    return pool.withFacts(facts);
                })
                .toList();
    }

    /** Returns the ids of the metrics of which some pool has a new value. */
    Stream<String> newValues() {
        return after.pools().stream()
                .flatMap(pool -> pool.facts().entrySet().stream()
                        .filter(fact -> fact.getValue().value() != null
                                && !oldFact(pool, fact.getKey())
                                        .map(Fact::value)
                                        .equals(Optional.of(fact.getValue().value())))
                        .map(Map.Entry::getKey));
    }

    private Optional<Fact> oldFact(NodePool pool, String metric) {
        return before.pools().stream()
                .filter(old -> old.name().equals(pool.name()))
                .findFirst()
                .map(old -> old.facts().get(metric));
    }
}
