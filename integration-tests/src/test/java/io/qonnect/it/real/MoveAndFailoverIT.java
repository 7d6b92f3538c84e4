package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.incident.Incident;
import io.qonnect.client.analysis.incident.IncidentFinder;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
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

                Instant killed = Instant.now();
                federation.killCluster(SECOND);
                real.await(
                        "another cluster has the page",
                        () -> hasPage(federation, FIRST) || hasPage(federation, "edge-cost"));
                users.awaitNoFailures(RealFederation.PATIENCE);
                TrafficSummary failover = users.takeSummary();
                System.out.println("[failover] " + failover.text());
                real.await(
                        "the incident has ended",
                        () -> incidents(federation).stream().anyMatch(incident -> incident.ended() != null));
                Incident incident = incidents(federation).get(0);
                assertThat(incident.clusters()).containsExactly(SECOND);
                assertThat(incident.recovered())
                        .extracting(Incident.Recovered::component)
                        .contains("productpage");
                printSideBySide(killed, failover, incident);
                assertThat(real.run("events")).contains("ClusterLost");
            }
        }
    }

    /** Returns the incidents as a command line finds them that starts now. */
    private static List<Incident> incidents(Federation federation) {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(
                KafkaConnectionSettings.open(federation.bootstrapServers()), topic -> true, view::accept)) {
            follower.readToEnd();
        }
        return IncidentFinder.find(view, application -> true, Instant.now());
    }

    /** Prints when the outage began and ended for the users and in the incident, in seconds after the cluster was killed. */
    private static void printSideBySide(Instant killed, TrafficSummary users, Incident incident) {
        ToDoubleFunction<Instant> seconds =
                time -> Duration.between(killed, time).toMillis() / 1000.0;

        double began = seconds.applyAsDouble(Instant.now().minusNanos(System.nanoTime() - users.silentFrom()));
        double waited = users.longestSilence().toMillis() / 1000.0;
        System.out.printf(
                Locale.ROOT,
                "[incident] client:   down from %+.1f s until %+.1f s, %.1f s%n",
                began,
                began + waited,
                waited);
        System.out.printf(
                Locale.ROOT,
                "[incident] incident: down from %+.1f s until %+.1f s, %.1f s%n",
                seconds.applyAsDouble(incident.silentSince()),
                seconds.applyAsDouble(Objects.requireNonNull(incident.ended())),
                incident.longestWaitSeconds());
        incident.recovered()
                .forEach(one -> System.out.printf(
                        Locale.ROOT,
                        "[incident]   %s served in %s at %+.1f s%n",
                        one.component(),
                        one.cluster(),
                        seconds.applyAsDouble(one.at())));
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
