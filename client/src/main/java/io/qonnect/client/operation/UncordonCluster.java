package io.qonnect.client.operation;

import io.qonnect.client.publish.ClusterRegistrationEditor;
import io.qonnect.kb.cluster.ClusterRegistration;

/** Opens a cluster for new placements, and ends its drain. */
public record UncordonCluster(String cluster) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        ClusterRegistrationEditor.requireNotRevoked(old);
        return old.asOpen();
    }
}
