package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.qos.pool.NodePoolView;
import java.util.Objects;

/**
 * How much of a cluster's nodes a demand uses. A figure is NaN if it depends on a node size that is not known.
 *
 * @param share the largest of the demand's shares of one node's CPU, memory and GPUs, because that share limits how many such components fit on a node; above 1 if the demand needs several nodes
 * @param nodeCores the cores of one node
 * @param clusterShare the share of all the cluster's cores that the component requests
 */
record NodeUse(double share, double cores, double gibibytes, double gpus, double nodeCores, double clusterShare) {
    /** The requests that are assumed for a component that requests neither CPU nor memory: 100m CPU and 200 MiB, as in the Kubernetes scheduler. */
    private static final Resources DEFAULT_REQUESTS = new Resources(100, 200L << 20, 0, 1);

    private static final double GIBIBYTE = 1 << 30;

    static NodeUse of(Demand demand, ClusterProfile cluster) {
        double cpu = nodeMillicores(cluster);
        double memory = size(
                cluster, Metric.MEMORY, cluster.capacity().added().largestNode().memoryBytes());
        Resources request = demand.request();
        double clusterShare =
                request.cpuMillis() / (cpu * Math.max(1, cluster.capacity().nodes()));
        if (demand.wholeNode()) {
            return new NodeUse(1, cpu / 1000, memory / GIBIBYTE, Math.min(1, demand.gpus()), cpu / 1000, clusterShare);
        }
        Resources used = request.cpuMillis() == 0 && request.memoryBytes() == 0 ? DEFAULT_REQUESTS : request;
        double nodeGpus = demand.gpus() > 0 ? NodePoolView.gpusPerNode(cluster) : 0;
        double gpuShare = nodeGpus > 0 ? demand.gpus() / nodeGpus : 0;
        return new NodeUse(
                Math.max(gpuShare, Math.max(used.cpuMillis() / cpu, used.memoryBytes() / memory)),
                used.cpuMillis() / 1000.0,
                used.memoryBytes() / GIBIBYTE,
                demand.gpus(),
                cpu / 1000,
                clusterShare);
    }

    static double nodeMillicores(ClusterProfile cluster) {
        return size(
                cluster, Metric.CPU, cluster.capacity().added().largestNode().cpuMillis());
    }

    private static double size(ClusterProfile cluster, Metric metric, long newNodeSize) {
        double size = Objects.requireNonNullElse(cluster.fact(metric).value(), (double) newNodeSize);
        return size > 0 ? size : Double.NaN;
    }
}
