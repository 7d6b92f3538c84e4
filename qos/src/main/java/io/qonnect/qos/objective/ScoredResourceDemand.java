package io.qonnect.qos.objective;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import org.jspecify.annotations.Nullable;

/**
 * The amount of resources for which objective values are computed.
 *
 * @param request what the component requests; null = one whole node is compared
 */
public record ScoredResourceDemand(@Nullable Resources request) {

    public static final ScoredResourceDemand NODE = new ScoredResourceDemand(null);

    public static ScoredResourceDemand of(QosSpec qos, ComponentSpec component) {
        return qos.algorithm() == RankingAlgorithm.Proportional
                ? new ScoredResourceDemand(component.totalRequest())
                : NODE;
    }

    /**
     * Returns how many of the cluster's nodes the demand amounts to, such as 0.25 for a quarter of a node. Returns NaN
     * if this depends on the size of the nodes and that size is unknown.
     */
    double nodes(ClusterProfile cluster) {
        return request == null ? 1 : NodeUsageCalculator.share(request, cluster);
    }

    boolean isForComponent() {
        return request != null;
    }
}
