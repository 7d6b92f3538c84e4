package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ReplicaSetView;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import org.junit.jupiter.api.Test;

/** Checks which events of a ReplicaSet make the agent evaluate a component again. */
class LateReplicaSetTest {
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(ClusterFixture.KEY);
    private static final ReplicaSetView SET = new ReplicaSetView("shop", "x-1", "x", "");

    private final ClusterFixture cluster = new ClusterFixture()
            .deployment(0)
            .pod("", "phase: Pending, containerStatuses: [{name: web, state: {waiting: {reason: InvalidImageName}}}]");

    @Test
    void rechecksIfThePodsCameFirst() {
        cluster.observed.replicaSetGone(SET.id());
        assertThat(cluster.verdict().toString()).doesNotContain("InvalidImageName");

        var affected = cluster.observed.replicaSet(SET);

        assertThat(cluster.verdict().toString()).contains("InvalidImageName");
        assertThat(affected).contains(OWNER);
    }

    @Test
    void rechecksIfARollbackChangesTheRevision() {
        assertThat(cluster.observed.replicaSet(new ReplicaSetView("shop", "x-1", "x", "3")))
                .contains(OWNER);
    }

    @Test
    void doesNotRecheckForAStatusUpdateOrBeforeThePods() {
        assertThat(cluster.observed.replicaSet(SET)).isEmpty();
        assertThat(cluster.observed.replicaSet(new ReplicaSetView("shop", "x-2", "x", "2")))
                .isEmpty();
        assertThat(cluster.observed.replicaSet(new ReplicaSetView("shop", "alone", "", "")))
                .isEmpty();
    }
}
