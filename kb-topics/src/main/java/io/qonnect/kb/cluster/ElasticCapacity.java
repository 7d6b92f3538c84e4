package io.qonnect.kb.cluster;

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
