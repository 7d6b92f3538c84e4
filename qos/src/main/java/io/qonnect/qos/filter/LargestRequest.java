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
public record LargestRequest(Resources inSum, Resources onOneNode) {
    public static final LargestRequest NONE = new LargestRequest(Resources.ZERO, Resources.ZERO);

    /** Returns the maximum of both requests. */
    public LargestRequest most(LargestRequest other) {
        return new LargestRequest(inSum.most(other.inSum), onOneNode.most(other.onOneNode));
    }

    /** Computes the maximum over the components of an application. */
    public static LargestRequest of(ApplicationSpec spec) {
        Resources inSum = Resources.ZERO;
        Resources onOneNode = Resources.ZERO;
        for (ComponentSpec component : spec.components()) {
            inSum = inSum.most(component.totalRequest());
            onOneNode = onOneNode.most(component.onOneNode());
        }
        return new LargestRequest(inSum, onOneNode);
    }

    /**
     * Whether the cluster has room for each component, taken alone. For an elastic cluster the result may be a false
     * negative, if one component fits only on an existing node and another component only on an added node.
     */
    public boolean fitsIn(Capacity capacity) {
        return CapacityFilter.fits(inSum, onOneNode, capacity);
    }
}
