package io.qonnect.qos.charge;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.demand.nodes.NodeNeedsReader;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.qos.pool.NodePoolView;

/**
 * What a component asks of a cluster's nodes.
 *
 * @param request what the component's pods request together
 * @param gpus how many GPUs the pods request together
 * @param wholeNode whether one whole node is charged instead of the request
 * @param needs what decides on which nodes the pods can run
 */
public record Demand(Resources request, double gpus, boolean wholeNode, NodeNeeds needs) {
    public static final Demand NODE = new Demand(Resources.ZERO, 0, true, NodeNeeds.NONE);

    /** Creates the demand of pods without GPUs. */
    public static Demand of(Resources request) {
        return new Demand(request, 0, false, NodeNeeds.NONE);
    }

    /** Returns the demand of the pods that a component's manifests ask for. */
    public static Demand of(ComponentSpec component) {
        NodeNeedsReader manifests = new NodeNeedsReader(component);
        return new Demand(component.totalRequest(), (double) manifests.gpus(), false, manifests.needs());
    }

    /** Returns the demand of the same component while an autoscaler runs other pods than the manifests ask for. */
    public Demand running(Resources pods) {
        return new Demand(pods, gpus * Math.max(1, pods.pods()) / Math.max(1, request.pods()), wholeNode, needs);
    }

    /** Returns the demand by which an algorithm compares clusters: only {@code Proportional} knows the component's size. */
    public Demand comparedBy(RankingAlgorithm algorithm) {
        return new Demand(request, gpus, algorithm != RankingAlgorithm.Proportional, needs);
    }

    /** Whether the component has no pod, for example because an autoscaler has put it to sleep. */
    public boolean isAsleep() {
        return request.pods() == 0;
    }

    /** Returns a cluster with the values of the nodes on which the pods can run. Whole nodes are compared by the mean of the labels of all nodes, as in the QONNECT paper, unless a pool has a value from elsewhere. */
    public ClusterProfile viewOf(ClusterProfile cluster) {
        boolean byLabels = wholeNode
                && cluster.pools().stream()
                        .flatMap(pool -> pool.facts().values().stream())
                        .noneMatch(fact -> fact.isReading() || fact.isEstimate());
        return byLabels ? cluster : NodePoolView.of(cluster, needs);
    }
}
