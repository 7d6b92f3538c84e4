package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.cluster.ClusterRegistration;

/** Trusts a revoked cluster again. The cluster stays cordoned. */
public record ReinstateCluster(String cluster) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        if (!old.revoked()) {
            throw RequestFailed.refused(cluster + " is not revoked.");
        }
        return old.asReinstated();
    }
}
