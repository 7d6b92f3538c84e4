package io.qonnect.qos.objective;

import io.qonnect.kb.application.Algorithm;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import org.jspecify.annotations.Nullable;

/**
 * What the values of objectives are for.
 *
 * @param request what the component requests; null = one whole node is compared
 */
public record Demand(@Nullable Resources request) {

    public static final Demand NODE = new Demand(null);

    public static Demand of(QosSpec qos, ComponentSpec component) {
        return qos.algorithm() == Algorithm.Proportional ? new Demand(component.totalRequest()) : NODE;
    }

    /** Returns how many nodes of a cluster are used; NaN = not known. */
    double nodes(ClusterProfile cluster) {
        return request == null ? 1 : Usage.share(request, cluster);
    }

    boolean isOfComponent() {
        return request != null;
    }
}
