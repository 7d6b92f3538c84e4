package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.qos.objective.AmountFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Rejects clusters without enough free capacity. All replicas together must fit into the cluster's total free capacity,
 * and each pod must fit on the largest node. Nodes that a cluster's autoscaler may still add count as present.
 * Resources that the component does not request are ignored, even when they are overcommitted.
 *
 * <p>The totals say nothing about tainted nodes, declared pools and pods that may be preempted. Where those may help, the cluster passes,
 * and the lead judges by its nodes. The same holds for Jobs with a deadline, which may find room later.
 */
final class CapacityFilter implements ClusterFilter {
    @Override
    public Feasibility check(FilterInput c) {
        Feasibility byTotals = c.present() ? Feasibility.FEASIBLE : checkTotals(c);
        return byTotals instanceof Feasibility.Infeasible && mayHaveUncountedRoom(c) ? Feasibility.FEASIBLE : byTotals;
    }

    private static boolean mayHaveUncountedRoom(FilterInput c) {
        return c.component().run() != null
                || c.needs().namesClass()
                || c.cluster().capacity().lowPriorityPods()
                || c.needs().mayUseSpecialPool(c.cluster().pools());
    }

    private static Feasibility checkTotals(FilterInput c) {
        ComponentSpec component = c.component();
        Capacity capacity = c.cluster().capacity();
        String lacking = shortage(component.totalRequest(), capacity.freeWhenGrown());
        if (lacking != null) {
            String jobs =
                    component.requestOnce() == null || component.hasOwnReplicas() ? "" : " and the Jobs beside them";
            String added = capacity.growth() == null ? "" : ", with all nodes that may be added";
            return reject(c, component.replicas() + " replicas" + jobs + " need " + lacking + " free in sum" + added);
        }
        lacking = shortage(component.onOneNode(), capacity.largestNodeFree());
        if (lacking == null || fits(component.onOneNode(), capacity.added().largestNode())) {
            return Feasibility.FEASIBLE;
        }
        return reject(c, "one pod needs " + lacking + " free on the largest node" + noNodeAdded(component, capacity));
    }

    @Override
    public boolean mayChange(ProfileChange change, ApplicationSpec spec, MaxResourceRequest maxRequest) {
        return !maxRequest.fitsIn(change.before().capacity())
                || !maxRequest.fitsIn(change.after().capacity());
    }

    /**
     * Returns the end of a rejection message, which explains why the cluster's autoscaler cannot add a node that fits
     * the pod. Returns an empty string if the cluster has no autoscaler.
     */
    private static String noNodeAdded(ComponentSpec component, Capacity capacity) {
        if (capacity.growth() == null) {
            return "";
        }
        String lacking = shortage(component.onOneNode(), capacity.added().largestNode());
        return capacity.added().equals(ElasticCapacity.NONE)
                ? ", and no node may be added any more"
                : ", and " + lacking + " on the largest that may be added";
    }

    private static Feasibility reject(FilterInput c, String what) {
        return Feasibility.no(
                RejectionCode.INSUFFICIENT_CAPACITY,
                c.name() + " has no room for " + c.component().name() + ": " + what + ".");
    }

    /**
     * Describes the first resource of which more is needed than is free, such as {@code pods 5 of 3}. Returns null if
     * all resources fit.
     */
    private static @Nullable String shortage(Resources need, Resources free) {
        if (exceeds(need.cpuMillis(), free.cpuMillis())) {
            return "cpu " + amounts(need.cpuMillis(), free.cpuMillis(), "m");
        }
        if (exceeds(need.memoryBytes(), free.memoryBytes())) {
            return "memory " + amounts(need.memoryBytes(), free.memoryBytes(), "B");
        }
        if (exceeds(need.storageBytes(), free.storageBytes())) {
            return "storage " + amounts(need.storageBytes(), free.storageBytes(), "B");
        }
        return exceeds(need.pods(), free.pods()) ? "pods " + need.pods() + " of " + free.pods() : null;
    }

    /**
     * Whether the total request fits into the cluster and the largest pod fits on one node. Nodes that the cluster may
     * add are included.
     */
    static boolean fits(Resources inSum, Resources onOneNode, Capacity capacity) {
        return fits(inSum, capacity.freeWhenGrown())
                && (fits(onOneNode, capacity.largestNodeFree())
                        || fits(onOneNode, capacity.added().largestNode()));
    }

    private static boolean fits(Resources need, Resources free) {
        return !exceeds(need.cpuMillis(), free.cpuMillis())
                && !exceeds(need.memoryBytes(), free.memoryBytes())
                && !exceeds(need.storageBytes(), free.storageBytes())
                && !exceeds(need.pods(), free.pods());
    }

    private static boolean exceeds(long need, long free) {
        return need > 0 && need > free;
    }

    private static String amounts(long need, long free, String unit) {
        return AmountFormatter.textDistinctFrom((double) need, unit, (double) free) + " of "
                + AmountFormatter.textDistinctFrom((double) free, unit, (double) need);
    }
}
