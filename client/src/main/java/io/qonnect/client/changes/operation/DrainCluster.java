package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.warning.DataWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.ClusterRegistration;
import java.util.List;
import java.util.stream.Stream;

/** Moves everything away from a cluster; with {@code force}, also what a Job or a pause holds. */
public record DrainCluster(String cluster, boolean force) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        return force ? old.asForced() : old.asDraining();
    }

    @Override
    public List<Warning> warnings(ChangeContext context, ClusterRegistration old) {
        FederationView view = context.placements();
        return Stream.concat(
                        ClusterDrainStatus.of(view, cluster).siteWarning().stream(),
                        DataWarnings.ofDrain(view, cluster).stream())
                .toList();
    }
}
