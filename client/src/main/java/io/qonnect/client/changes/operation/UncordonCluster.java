package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.kb.cluster.ClusterRegistration;

/** Opens a cluster for new placements, and ends its drain. */
public record UncordonCluster(String cluster) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        ClusterRegistrationEditor.requireNotRevoked(old);
        return old.asOpen();
    }
}
