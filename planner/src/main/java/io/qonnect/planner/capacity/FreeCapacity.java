package io.qonnect.planner.capacity;

import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.Resources;

/**
 * The free capacity of a cluster.
 *
 * @param sum allocatable minus requested minus open reservations, over all ready, schedulable nodes; negative if more
 *     is reserved than they have, as in a cluster that is about to add nodes
 * @param largestNode lower bound, per resource, of what some node has free
 * @param nodes number of ready, schedulable nodes
 * @param growth capacity of nodes that may still be added; {@link ElasticCapacity#NONE} = none
 */
public record FreeCapacity(Resources sum, Resources largestNode, int nodes, ElasticCapacity growth) {
    public static final FreeCapacity NOTHING =
            new FreeCapacity(Resources.ZERO, Resources.ZERO, 0, ElasticCapacity.NONE);

    /**
     * Returns the capacity that is left after pods with the given total request are scheduled. The pods' nodes are
     * unknown, so the free capacity of the largest node is estimated for each resource. The estimate assumes that all
     * pods go to that node, but is never below the mean free capacity per node.
     *
     * <p>For example, two nodes have 4 free CPUs each, and the pods request 3 CPUs. The estimate is the mean, 2.5 CPUs,
     * because the mean is greater than 4 - 3.
     */
    public FreeCapacity minus(Resources taken) {
        Resources left = sum.minus(taken);
        if (nodes == 0) {
            return growth.equals(ElasticCapacity.NONE) ? this : new FreeCapacity(left, largestNode, nodes, growth);
        }
        Resources alone = largestNode.minus(taken);
        return new FreeCapacity(left, alone.maxWith(mean(left)), nodes, growth);
    }

    private Resources mean(Resources left) {
        return new Resources(
                Math.min(largestNode.cpuMillis(), left.cpuMillis() / nodes),
                Math.min(largestNode.memoryBytes(), left.memoryBytes() / nodes),
                Math.min(largestNode.storageBytes(), left.storageBytes() / nodes),
                Math.min(largestNode.pods(), left.pods() / nodes));
    }

    /**
     * Whether a component fits: its total request must fit into the cluster, and its largest pod onto the largest node.
     * Nodes that the cluster may still add count. Resources that the component does not request are ignored, even if
     * they are over-committed.
     */
    public boolean canFit(Resources all, Resources pod) {
        return canFit(all, pod, pod);
    }

    /**
     * Whether the cluster has room for the increased request of a component that already runs there.
     *
     * @param more additional request of all pods
     * @param onItsNode additional request of the largest pod if it replaces an old pod on that pod's node
     * @param pod full request of the largest pod, which is needed if the pod goes to a new node
     */
    public boolean canFit(Resources more, Resources onItsNode, Resources pod) {
        return canFitNow(more, onItsNode)
                || (more.fitsIn(totalWithGrowth())
                        && (onItsNode.fitsIn(largestNode.maxWith(Resources.ZERO)) || pod.fitsIn(largestAdded())));
    }

    /** Whether a component fits on the existing nodes. */
    public boolean canFitNow(Resources all, Resources pod) {
        return all.fitsIn(sum.maxWith(Resources.ZERO)) && pod.fitsIn(largestNode.maxWith(Resources.ZERO));
    }

    /**
     * Whether any resource has more room than in {@code before}: in total, on the largest node, or after scaling up.
     */
    boolean isMoreThan(FreeCapacity before) {
        return !(sum.fitsIn(before.sum)
                && largestNode.fitsIn(before.largestNode)
                && totalWithGrowth().fitsIn(before.totalWithGrowth())
                && largestAdded().fitsIn(before.largestAdded()));
    }

    private Resources totalWithGrowth() {
        return sum.plus(growth.sum()).maxWith(Resources.ZERO);
    }

    /** Returns the largest node that the cluster can still add after it has added nodes for the open reservations. */
    private Resources largestAdded() {
        return growth.minus(sum.times(-1).maxWith(Resources.ZERO)).largestNode();
    }
}
