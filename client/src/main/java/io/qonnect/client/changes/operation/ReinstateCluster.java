package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.cluster.ClusterRegistration;
import java.util.List;

/** Trusts a revoked cluster again. The cluster stays cordoned. */
public record ReinstateCluster(String cluster) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        if (!old.revoked()) {
            throw RequestFailed.refused(cluster + " is not revoked.");
        }
        return old.asReinstated();
    }

    @Override
    public List<Warning> warnings(ChangeContext context, ClusterRegistration old) {
        return old.isRemoved() ? List.of(WarningCode.REGISTERED_AGAIN.of(cluster)) : List.of();
    }
}
