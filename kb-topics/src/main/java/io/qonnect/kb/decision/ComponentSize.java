package io.qonnect.kb.decision;

import io.qonnect.kb.cluster.Resources;

/**
 * The replica count and total resource request of a component in one cluster.
 *
 * @param replicas how many replicas
 * @param request what they all request together
 */
public record ComponentSize(int replicas, Resources request) {
    /** Returns the maximum of each value. */
    public ComponentSize maxWith(ComponentSize o) {
        return new ComponentSize(Math.max(replicas, o.replicas), request.maxWith(o.request));
    }
}
