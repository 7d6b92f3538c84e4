package io.qonnect.testbed.simulation.truth;

/**
 * Nodes of one price.
 *
 * @param grows whether an autoscaler adds nodes to keep the pool half free
 * @param corePrice EUR per hour; a GiB of memory costs an eighth of it
 * @param otherCores the cores that pods outside QONNECT request in the pool
 */
public record TruePool(Kind kind, int minNodes, boolean grows, StepCurve corePrice, StepCurve otherCores) {
    /** What the nodes of a pool are; {@code otherType} is a second type of on-demand nodes. No simulated component can run on the tainted nodes of a GPU pool. */
    public enum Kind {
        onDemand,
        otherType,
        spot,
        gpu
    }

    public double memoryPrice(long second) {
        return corePrice.at(second) / 8;
    }

    public double nodePrice(Hardware node, long second) {
        return node.cores() * corePrice.at(second) + node.gibibytes() * memoryPrice(second);
    }
}
