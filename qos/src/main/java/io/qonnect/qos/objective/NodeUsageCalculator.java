package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.history.EstimatedConsumption;
import java.util.Map;
import java.util.Objects;

/** The share of a node that a component uses. */
public final class NodeUsageCalculator {

    /**
     * The requests that are assumed for a component that requests neither CPU nor memory: 100m CPU and 200 MiB, as in
     * the Kubernetes scheduler.
     */
    private static final Resources DEFAULT_REQUESTS = new Resources(100, 200L << 20, 0, 1);

    private NodeUsageCalculator() {}

    /**
     * Returns the share of a node that a request uses: the larger of its CPU share and its memory share, because the
     * larger share limits how many such components fit on a node. The result is above 1 for a component that needs
     * several nodes, and NaN if the size of the nodes is not known.
     */
    public static double share(Resources request, ClusterProfile cluster) {
        Resources used = request.cpuMillis() == 0 && request.memoryBytes() == 0 ? DEFAULT_REQUESTS : request;
        double cpu = cpuMillis(cluster);
        double memory = size(
                cluster, Metric.MEMORY, cluster.capacity().added().largestNode().memoryBytes());
        return Math.max(used.cpuMillis() / cpu, used.memoryBytes() / memory);
    }

    /** Returns the money, energy and carbon that a request uses per hour in a cluster, as far as they are known. */
    public static EstimatedConsumption perHour(Resources request, ClusterProfile cluster) {
        double share = share(request, cluster);
        if (!Double.isFinite(share)) {
            return EstimatedConsumption.NONE;
        }
        NodeCostRates rates = NodeCostRates.of(cluster);
        Double money = rates.money();
        return new EstimatedConsumption(
                        money == null ? Map.of() : Map.of(rates.currency(), money), rates.watts(), rates.grams())
                .times(share);
    }

    /** Returns the millicores of one node; NaN = not known. */
    static double cpuMillis(ClusterProfile cluster) {
        return size(
                cluster, Metric.CPU, cluster.capacity().added().largestNode().cpuMillis());
    }

    private static double size(ClusterProfile cluster, Metric metric, long newNodeSize) {
        double size = Objects.requireNonNullElse(cluster.fact(metric).value(), (double) newNodeSize);
        return size > 0 ? size : Double.NaN;
    }
}
