package io.qonnect.client.changes.operation;

import io.qonnect.kb.cluster.ClusterRegistration;

/** Places nothing new on a cluster. */
public record CordonCluster(String cluster) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        return old.asCordoned();
    }
}
