package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/** The price that a demand is charged for the nodes of a cluster, without electricity. */
final class NodePriceModel {
    private NodePriceModel() {}

    /** Whether a cluster states any price of its nodes, even an incomplete one. */
    static boolean isStated(ClusterProfile cluster) {
        return Stream.of(Metric.COST, Metric.CORE_COST, Metric.MEMORY_COST)
                .anyMatch(metric -> cluster.fact(metric).value() != null
                        || cluster.pools().stream()
                                .map(pool -> pool.facts().get(metric.id()))
                                .anyMatch(fact -> fact != null && fact.value() != null));
    }

    /**
     * Returns the price by core, memory and GPU, or else the demand's share of the node price. Prices by part count only if all that the demand needs are there in one currency, because a partial sum would look cheap.
     */
    static ChargeFormula price(ClusterProfile cluster, NodeUse use) {
        Fact node = cluster.fact(Metric.COST);
        Map<Metric, Double> amounts =
                new EnumMap<>(Map.of(Metric.CORE_COST, use.cores(), Metric.MEMORY_COST, use.gibibytes()));
        if (use.gpus() > 0) {
            amounts.put(Metric.GPU_COST, use.gpus());
        }
        Fact[] parts = amounts.keySet().stream().map(cluster::fact).toArray(Fact[]::new);
        if (SourceRank.partsWin(node, parts)
                && Arrays.stream(parts).map(Fact::unit).distinct().count() == 1) {
            return amounts.entrySet().stream()
                    .map(part -> ChargeFormula.product(part.getKey(), cluster.fact(part.getKey()), part.getValue()))
                    .reduce(ChargeFormula::plus)
                    .orElseThrow()
                    .asIdle();
        }
        return ChargeFormula.product(Metric.COST, node, use.share()).asIdle();
    }
}
