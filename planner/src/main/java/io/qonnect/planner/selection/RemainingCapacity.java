package io.qonnect.planner.selection;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.qos.filter.RejectionCode;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The capacity left on the clusters while the components of one application are placed one after the other. */
public final class RemainingCapacity {
    private final ClusterAvailability availability;
    private final OldCopies oldCopies;
    private final Map<String, Resources> taken = new TreeMap<>();
    private ExclusionCheck exclusionCheck = (cluster, component) -> null;

    /** An additional check, such as a latency limit, for a cluster that could otherwise take the component. */
    public interface ExclusionCheck {
        /** Returns why the component cannot be placed on the cluster; null = it can. */
        @Nullable
        ExclusionReason exclusionReason(String cluster, String component);
    }

    /**
     * Finds pods that a component still has in a cluster that it is leaving. If it moves back there, it needs capacity
     * only for what it requests beyond those pods.
     */
    public interface OldCopies {
        /** Returns what the running pods of an old copy in the cluster request; null = the cluster has no such copy. */
        @Nullable
        CurrentPlacement in(String cluster, String component);
    }

    public RemainingCapacity(ClusterAvailability availability) {
        this(availability, (cluster, component) -> null);
    }

    public RemainingCapacity(ClusterAvailability availability, OldCopies oldCopies) {
        this.oldCopies = oldCopies;
        this.availability = availability;
    }

    /** Returns why the component cannot be placed on the cluster; null = it can. */
    public @Nullable ExclusionReason refuses(String cluster, ComponentSpec component) {
        ExclusionReason exclusion = availability.closed(cluster);
        if (exclusion != null) {
            return exclusion;
        }
        ExclusionReason missingRequirement = missingRequirement(cluster, component);
        if (missingRequirement != null) {
            return missingRequirement;
        }
        CurrentPlacement old = oldCopies.in(cluster, component.name());
        boolean fits = old == null
                ? free(cluster, component).canFit(component.totalRequest(), component.onOneNode())
                : growthRejection(old, component) == null;
        return fits ? exclusionCheck.exclusionReason(cluster, component.name()) : full(cluster, component);
    }

    /** Returns what the cluster lacks to run the component; null = nothing is known to be missing. */
    public @Nullable ExclusionReason missingRequirement(String cluster, ComponentSpec component) {
        return availability.missingRequirement(cluster, component);
    }

    /** Whether a cluster has room for the sum of several requests, of which one is that of {@code component}. */
    public boolean hasRoom(String cluster, ComponentSpec component, Resources request) {
        return free(cluster, component).canFit(request, Resources.ZERO);
    }

    /** Sets the additional check that all later placements must pass. */
    public void setExtraCheck(ExclusionCheck next) {
        exclusionCheck = next;
    }

    /** Whether the component fits on the cluster's existing nodes, without waiting for a node to be added. */
    public boolean fitsExistingNodes(String cluster, ComponentSpec component) {
        return free(cluster, component).canFitNow(component.totalRequest(), component.onOneNode());
    }

    /** Returns why the component cannot grow to its new request on its cluster; null = it can. */
    public @Nullable ExclusionReason growthRejection(CurrentPlacement present, ComponentSpec component) {
        Resources more = component.totalRequest().minus(present.request()).maxWith(Resources.ZERO);
        // a replaced pod frees its capacity for its successor; an additional pod needs a node for its full request
        Resources left = component.replicas() > present.replicas()
                ? Resources.ZERO
                : present.ofOneReplica(component.hasOwnReplicas() ? null : component.requestOnce());
        Resources onItsNode = component.onOneNode().minus(left).maxWith(Resources.ZERO);
        boolean fits = free(present.cluster(), component).canFit(more, onItsNode, component.onOneNode());
        return fits ? null : full(present.cluster(), component);
    }

    /** Subtracts the additional request of a component that grows on its cluster. */
    public void grow(String cluster, Resources now, ComponentSpec component) {
        take(cluster, component.totalRequest().minus(now).maxWith(Resources.ZERO));
    }

    /** Subtracts a request from the capacity of a cluster. */
    public void take(String cluster, Resources request) {
        taken.merge(cluster, request, Resources::plus);
    }

    private FreeCapacity free(String cluster, ComponentSpec component) {
        return availability.free(cluster, component.name()).minus(taken.getOrDefault(cluster, Resources.ZERO));
    }

    private static ExclusionReason full(String cluster, ComponentSpec component) {
        Resources once = component.requestOnce();
        String what = component.hasOwnReplicas()
                ? component.replicas() + " replicas of together " + amount(component.request())
                : component.replicas() + " x " + amount(component.perReplica())
                        + (once == null ? "" : " and Jobs of " + amount(once));
        return new ExclusionReason(RejectionCode.INSUFFICIENT_CAPACITY, cluster + " cannot take " + what + " now");
    }

    private static String amount(Resources request) {
        return request.cpuMillis() + "m CPU, " + (request.memoryBytes() >> 20) + " MiB";
    }
}
