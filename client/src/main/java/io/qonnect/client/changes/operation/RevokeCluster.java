package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.cluster.ClusterRegistration;
import java.util.List;

/** Stops trusting a stolen or compromised cluster. */
public record RevokeCluster(String cluster) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        return old.asRevoked();
    }

    @Override
    public List<Warning> warnings(ChangeContext context, ClusterRegistration old) {
        return List.of(WarningCode.AGENT_REACHES_KAFKA.of(cluster));
    }
}
