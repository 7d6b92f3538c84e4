package io.qonnect.client.analysis.whatif;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Multiplies a value of a cluster by a factor. The price and the power of a node stand for their parts too, in all node pools. */
final class MetricScaler {
    private static final List<List<String>> FAMILIES = Stream.of(
                    List.of(Metric.COST, Metric.CORE_COST, Metric.MEMORY_COST, Metric.GPU_COST),
                    List.of(Metric.POWER, Metric.IDLE_POWER, Metric.CORE_POWER, Metric.MEMORY_POWER, Metric.GPU_POWER))
            .map(family -> family.stream().map(Metric::id).toList())
            .toList();

    private MetricScaler() {}

    /** Returns the profile with the values multiplied; empty = it has none of them. */
    static Optional<ClusterProfile> scale(ClusterProfile profile, String metric, double factor) {
        List<String> metrics = FAMILIES.stream()
                .filter(family -> family.get(0).equals(metric))
                .findFirst()
                .orElse(List.of(metric));
        boolean known = Stream.concat(
                        Stream.of(profile.facts()), profile.pools().stream().map(NodePool::facts))
                .flatMap(facts -> metrics.stream().map(facts::get))
                .anyMatch(fact -> fact != null && fact.value() != null);
        return known
                ? Optional.of(profile.withFacts(scale(profile.facts(), metrics, factor))
                        .withPools(profile.pools().stream()
                                .map(pool -> pool.withFacts(scale(pool.facts(), metrics, factor)))
                                .toList()))
                : Optional.empty();
    }

    private static Map<String, Fact> scale(Map<String, Fact> facts, List<String> metrics, double factor) {
        Map<String, Fact> scaled = new TreeMap<>(facts);
        metrics.forEach(metric -> scaled.computeIfPresent(metric, (id, fact) -> fact.converted(factor, fact.unit())));
        return scaled;
    }
}
