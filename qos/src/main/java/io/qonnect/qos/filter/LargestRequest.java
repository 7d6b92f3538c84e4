package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.Resources;

/**
 * The maximum request of each resource over all components of an application. Where this much is free, {@link
 * CapacityFilter} accepts every component, so one check of a cluster replaces one per component.
 *
 * @param inSum maximum over the sums of a component's replicas
 * @param onOneNode maximum over single pods
 */
public record LargestRequest(Resources inSum, Resources onOneNode) {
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
     * Whether the cluster has room for each component, taken alone. For an elastic cluster the result may be false
     * although each component fits: one on an existing node, another on an added one.
     */
    public boolean fitsIn(Capacity capacity) {
        return CapacityFilter.fits(inSum, onOneNode, capacity);
    }
}
