package io.qonnect.qos.charge;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;

/**
 * What a component asks of a cluster's nodes.
 *
 * @param request what the component's pods request together
 * @param gpus how many GPUs the pods request together
 * @param wholeNode whether one whole node is charged instead of the request
 */
public record Demand(Resources request, double gpus, boolean wholeNode) {
    public static final Demand NODE = new Demand(Resources.ZERO, 0, true);

    /** Creates the demand of pods without GPUs. */
    public Demand(Resources request) {
        this(request, 0, false);
    }

    /** Returns the demand of the pods that a component's manifests ask for. */
    public static Demand of(ComponentSpec component) {
        return new Demand(component.totalRequest());
    }

    /** Returns the demand of the same component while an autoscaler runs other pods than the manifests ask for. */
    public Demand running(Resources pods) {
        return new Demand(pods, request.pods() == 0 ? gpus : gpus * pods.pods() / request.pods(), wholeNode);
    }

    /** Returns the demand by which an algorithm compares clusters: only {@code Proportional} knows the component's size. */
    public Demand comparedBy(RankingAlgorithm algorithm) {
        return new Demand(request, gpus, algorithm != RankingAlgorithm.Proportional);
    }

    /** Whether the component has no pod, for example because an autoscaler has put it to sleep. */
    public boolean isAsleep() {
        return request.pods() == 0;
    }

    /** Returns a cluster with the values of the nodes on which the pods can run. */
    public ClusterProfile viewOf(ClusterProfile cluster) {
        return cluster;
    }
}
