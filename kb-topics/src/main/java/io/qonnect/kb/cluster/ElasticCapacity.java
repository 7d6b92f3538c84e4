package io.qonnect.kb.cluster;

import io.qonnect.kb.quantity.KubernetesQuantityParser;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Capacity of the nodes that a cluster may still add. Only CPU and memory are limited, as each node brings its own
 * storage and pod slots.
 *
 * @param cpuMillis total CPU of these nodes, in millicores
 * @param memoryBytes total memory of these nodes
 * @param nodeCpuMillis CPU of the largest node, in millicores
 * @param nodeMemoryBytes memory of the largest node
 */
public record ElasticCapacity(long cpuMillis, long memoryBytes, long nodeCpuMillis, long nodeMemoryBytes) {
    /** No node can be added. */
    public static final ElasticCapacity NONE = new ElasticCapacity(0, 0, 0, 0);

    /** Represents an unlimited amount; small enough to be added up without overflow. */
    private static final long UNLIMITED = 1L << 55;

    public ElasticCapacity {
        cpuMillis = Math.min(cpuMillis, UNLIMITED);
        memoryBytes = Math.min(memoryBytes, UNLIMITED);
        nodeCpuMillis = Math.min(nodeCpuMillis, cpuMillis);
        nodeMemoryBytes = Math.min(nodeMemoryBytes, memoryBytes);
    }

    /**
     * Returns the total capacity up to which a cluster's autoscaler may add nodes. Returns empty if the registration
     * declares no such limits, or if they cannot be parsed.
     */
    public static Optional<ElasticCapacity> declaredBy(@Nullable ClusterRegistration registration) {
        NodeAutoscalingLimits limits = registration == null ? null : registration.elastic();
        if (limits == null) {
            return Optional.empty();
        }
        Long cpu = KubernetesQuantityParser.millis(limits.maxCpu()).orNull();
        Long memory = KubernetesQuantityParser.units(limits.maxMemory()).orNull();
        if (cpu == null || memory == null) {
            return Optional.empty();
        }
        Long nodeCpu = limits.nodeCpu() == null
                ? cpu
                : KubernetesQuantityParser.millis(limits.nodeCpu()).orNull();
        Long nodeMemory = limits.nodeMemory() == null
                ? memory
                : KubernetesQuantityParser.units(limits.nodeMemory()).orNull();
        return nodeCpu == null || nodeMemory == null
                ? Optional.empty()
                : Optional.of(new ElasticCapacity(cpu, memory, nodeCpu, nodeMemory));
    }

    /** Returns the capacity of all nodes together. */
    public Resources sum() {
        return resources(cpuMillis, memoryBytes);
    }

    /** Returns the capacity of the largest node. */
    public Resources largestNode() {
        return resources(nodeCpuMillis, nodeMemoryBytes);
    }

    private static Resources resources(long cpu, long memory) {
        return cpu == 0 ? Resources.ZERO : new Resources(cpu, memory, UNLIMITED, UNLIMITED);
    }

    /**
     * Returns the capacity that an autoscaler may still add, given that this is the limit for all nodes together. A
     * node needs both CPU and memory, so the result is {@link #NONE} if the existing nodes use up either.
     */
    public ElasticCapacity minus(Resources existing) {
        long cpu = cpuMillis - existing.cpuMillis();
        long memory = memoryBytes - existing.memoryBytes();
        return cpu <= 0 || memory <= 0 ? NONE : new ElasticCapacity(cpu, memory, nodeCpuMillis, nodeMemoryBytes);
    }
}
