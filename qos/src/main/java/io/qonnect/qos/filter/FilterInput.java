package io.qonnect.qos.filter;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.cluster.ClusterProfile;

/**
 * Input of a filter: one component and one cluster that may take it.
 *
 * @param component the component
 * @param qos the wished quality
 * @param cluster the cluster
 * @param present whether the cluster has a copy of the component. Capacity is not checked then, because the copy's own
 *     pods are part of the requested amount, and neither is cordon, which applies to new copies only
 */
public record FilterInput(ComponentSpec component, QosSpec qos, ClusterProfile cluster, boolean present) {
    String name() {
        return cluster.cluster();
    }
}
