package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The shortest run on real pods, which every run of CI makes: Bookinfo moves under traffic, and then loses its cluster.
 */
@NeedsRealNodes
@Tag("slow")
class MoveAndFailoverIT {
    private static final String FIRST = "fog-energy";
    private static final String SECOND = "cloud-performance";
    private static final String TIMEOUT = RealFederation.PATIENCE.toSeconds() + "s";
    private static final int REQUESTS_PER_SECOND = 5;

    /** The number of leads. One of them runs in the cluster that is lost. */
    private static final int LEADS = 2;

    @Test
    void usersNoticeNoMoveAndAreServedAgainAfterALoss() throws IOException {
        try (RealFederation real = RealFederation.start(LEADS)) {
            Federation federation = real.federation();
            real.awaitClusters();
            real.run("publish", "-f", BookinfoTraffic.APPLICATION, "--wait", "--timeout", TIMEOUT);
            assertThat(hasPage(federation, FIRST)).isTrue();
            try (TrafficGenerator users = BookinfoTraffic.startUsers(federation, REQUESTS_PER_SECOND)) {
                users.awaitNoFailures(RealFederation.PATIENCE);
                federation.real().forgetUnansweredConnections();
                users.takeSummary();

                real.run("set", "qos", "bookinfo", "performance=1", "--wait", "--timeout", TIMEOUT);
                real.await("the page has moved", () -> hasPage(federation, SECOND) && !hasPage(federation, FIRST));
                TrafficSummary move = users.takeSummary();
                System.out.println("[move] " + move.text());
                assertThat(move.failed()).isEmpty();

                federation.killCluster(SECOND);
                real.await(
                        "another cluster has the page",
                        () -> hasPage(federation, FIRST) || hasPage(federation, "edge-cost"));
                users.awaitNoFailures(RealFederation.PATIENCE);
                System.out.println("[failover] " + users.takeSummary().text());
                assertThat(real.run("events")).contains("ClusterLost");
            }
        }
    }

    private static boolean hasPage(Federation federation, String cluster) {
        return federation
                .member(cluster)
                .view()
                .get(ApiResource.DEPLOYMENTS, "bookinfo", "productpage-v1")
                .filter(DeploymentAvailability::isAvailable)
                .isPresent();
    }
}
