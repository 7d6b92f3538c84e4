package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The watts that a demand is charged in each of some clusters: its share of the nodes' idle power, plus what its cores add, times the site's PUE. The result does not depend on the load that a cluster carries now.
 */
final class PowerModel {
    /** Assumed power per core, used when no cluster reports the power of its nodes. */
    private static final double ASSUMED_WATTS_PER_CORE = 10;

    private final double medianWattsPerCore;
    private final MeterSplitter meters;

    PowerModel(List<ClusterProfile> candidates) {
        meters = new MeterSplitter(candidates);
        double[] known = candidates.stream()
                .mapToDouble(this::wattsPerCore)
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        medianWattsPerCore = known.length == 0 ? ASSUMED_WATTS_PER_CORE : known[known.length / 2];
    }

    /** Returns the watts by the cluster's own values; empty = it has none that are usable. */
    Optional<ChargeFormula> stated(ClusterProfile cluster, NodeUse use) {
        return ofComputers(cluster, use).map(watts -> withCooling(cluster, watts));
    }

    /**
     * Returns the watts for the cost and the emissions of electricity. A cluster that reports no power is assumed to draw the median power per core of the others. Without this assumption, a single cluster with a meter would make the values of all others unknown.
     */
    ChargeFormula statedOrAssumed(ClusterProfile cluster, NodeUse use) {
        return stated(cluster, use).orElseGet(() -> {
            Formula watts = valueOf -> use.share() * use.nodeCores() * medianWattsPerCore;
            return withCooling(cluster, new ChargeFormula(Map.of(), true, Metric.POWER.unit(), watts, watts, 0, null));
        });
    }

    private double wattsPerCore(ClusterProfile cluster) {
        NodeUse node = NodeUse.of(Demand.NODE, cluster);
        return ofComputers(cluster, node)
                .map(watts -> watts.total().now() / node.nodeCores())
                .orElse(Double.NaN);
    }

    private Optional<ChargeFormula> ofComputers(ClusterProfile cluster, NodeUse use) {
        Fact node = cluster.fact(Metric.POWER);
        Fact idle = cluster.fact(Metric.IDLE_POWER);
        Fact core = cluster.fact(Metric.CORE_POWER);
        if (SourceRank.partsWin(node, idle, core)) {
            ChargeFormula watts = ChargeFormula.product(Metric.IDLE_POWER, idle, use.share())
                    .asIdle()
                    .plus(ChargeFormula.product(Metric.CORE_POWER, core, use.cores()));
            // a meter's idle power has the memory in it, so an estimate for memory is added only to an estimate
            Fact memory = cluster.fact(Metric.MEMORY_POWER);
            if (memory.isUsable() && (idle.isEstimate() || !memory.isEstimate())) {
                watts = watts.plus(ChargeFormula.product(Metric.MEMORY_POWER, memory, use.gibibytes())
                        .asIdle());
            }
            return Optional.of(withGpus(cluster, use, watts));
        }
        if (!node.isUsable()) {
            return Optional.empty();
        }
        return Optional.of(meters.watts(cluster, use)
                .orElseGet(() ->
                        ChargeFormula.product(Metric.POWER, node, use.share()).asIdle()));
    }

    private static ChargeFormula withGpus(ClusterProfile cluster, NodeUse use, ChargeFormula watts) {
        Fact gpu = cluster.fact(Metric.GPU_POWER);
        return use.gpus() > 0 && gpu.isUsable()
                ? watts.plus(ChargeFormula.product(Metric.GPU_POWER, gpu, use.gpus()))
                : watts;
    }

    private static ChargeFormula withCooling(ClusterProfile cluster, ChargeFormula watts) {
        Fact pue = cluster.fact(Metric.PUE);
        return pue.isUsable() ? watts.times(Metric.PUE, pue, 1, watts.unit()) : watts;
    }
}
