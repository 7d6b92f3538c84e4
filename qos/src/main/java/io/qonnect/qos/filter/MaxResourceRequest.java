package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.Resources;

/**
 * The maximum request of each resource over all components of an application. If a cluster has this much free capacity,
 * {@link CapacityFilter} accepts every component, so one check replaces a check per component.
 *
 * @param inSum maximum over the components' total requests
 * @param onOneNode maximum over the requests of single pods
 */
public record MaxResourceRequest(Resources inSum, Resources onOneNode) {
    public static final MaxResourceRequest NONE = new MaxResourceRequest(Resources.ZERO, Resources.ZERO);

    /** Returns the maximum of both requests. */
    public MaxResourceRequest max(MaxResourceRequest other) {
        return new MaxResourceRequest(inSum.maxWith(other.inSum), onOneNode.maxWith(other.onOneNode));
    }

    /** Computes the maximum over the components of an application. */
    public static MaxResourceRequest of(ApplicationSpec spec) {
        Resources inSum = Resources.ZERO;
        Resources onOneNode = Resources.ZERO;
        for (ComponentSpec component : spec.components()) {
            inSum = inSum.maxWith(component.totalRequest());
            onOneNode = onOneNode.maxWith(component.onOneNode());
        }
        return new MaxResourceRequest(inSum, onOneNode);
    }

    /**
     * Whether the cluster has room for each component, taken alone. For an autoscaled cluster the result may be a false
     * negative, if one component fits only on an existing node and another component only on an added node.
     */
    public boolean fitsIn(Capacity capacity) {
        return CapacityFilter.fits(inSum, onOneNode, capacity);
    }
}
