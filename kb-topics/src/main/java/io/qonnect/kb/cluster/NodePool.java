package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.builder.RecordStyle;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of a cluster that are alike in price and power.
 *
 * @param name says what kind of nodes these are, such as {@code m5.xlarge spot}; unique in the cluster
 * @param nodes the number of ready nodes; 0 = an autoscaler has removed them all, and may add one again
 * @param labels the labels that all the nodes have
 * @param mixedLabels the keys of the labels in which the nodes differ, such as the zone
 * @param taints what a pod must tolerate to run on the nodes
 * @param size the mean allocatable resources of one node
 * @param gpus the GPUs of one node
 * @param facts the prices and power of one node, by metric id. For a metric that no pool has, the cluster's value holds
 * @param emptySince since when the pool has had no node; null = it has one
 */
@Value.Builder
@RecordStyle
public record NodePool(
        String name,
        int nodes,
        Map<String, String> labels,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> mixedLabels,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NodeTaint> taints,
        Resources size,
        int gpus,
        Map<String, Fact> facts,
        @Nullable Instant emptySince)
        implements WithNodePool {
    /** The ids of the metrics for which a pool can have a value of its own. */
    public static final List<String> METRICS = Stream.of(
                    Metric.COST,
                    Metric.CORE_COST,
                    Metric.MEMORY_COST,
                    Metric.GPU_COST,
                    Metric.POWER,
                    Metric.IDLE_POWER,
                    Metric.CORE_POWER,
                    Metric.MEMORY_POWER,
                    Metric.GPU_POWER)
            .map(Metric::id)
            .toList();

    public NodePool {
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
        mixedLabels = mixedLabels == null ? List.of() : List.copyOf(mixedLabels);
        taints = taints == null ? List.of() : List.copyOf(taints);
        facts = facts == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(facts));
    }

    /** Returns the usable nodes of a cluster as one pool, which has no values of its own. */
    public static NodePool ofAllNodes(ClusterProfile cluster) {
        Resources added = cluster.capacity().added().largestNode();
        Resources size = new Resources(
                size(cluster, Metric.CPU, added.cpuMillis()),
                size(cluster, Metric.MEMORY, added.memoryBytes()),
                size(cluster, Metric.STORAGE, added.storageBytes()),
                0);
        return new NodePool(
                "all", cluster.capacity().nodes(), cluster.labels(), List.of(), List.of(), size, 0, Map.of(), null);
    }

    /** Whether the provider may take the nodes back at any time. */
    public boolean hasSpotNodes() {
        return NodeLabels.SPOT.equals(labels.get(NodeLabels.CAPACITY_TYPE));
    }

    /** Whether all the nodes have these labels. */
    public boolean hasLabels(Map<String, String> wanted) {
        return wanted.entrySet().stream()
                .allMatch(label -> label.getValue().equals(NodeLabels.value(labels, label.getKey())));
    }

    private static long size(ClusterProfile cluster, Metric metric, long otherwise) {
        Double value = cluster.fact(metric).value();
        return value == null ? otherwise : Math.round(value);
    }
}
