package io.qonnect.it.real;

import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.time.Duration;
import java.util.List;

/**
 * Two Bookinfo applications on clusters with real nodes, and simulated users who constantly request the applications'
 * pages.
 */
final class BookinfoTraffic implements AutoCloseable {
    static final String APPLICATION = "../examples/bookinfo/application-anywhere.yaml";
    private static final Duration PATIENCE = RealFederation.PATIENCE;
    private static final int PER_SECOND = 20;

    private final RealFederation real;
    private final Federation federation;
    private final TrafficGenerator users;
    private final ConnectedBookinfo connected;

    BookinfoTraffic(RealFederation real) {
        this.real = real;
        this.federation = real.federation();
        real.awaitClusters();
        this.connected = new ConnectedBookinfo(real.folder());
        real.run("publish", "-f", connected.file("fog", "fog"));
        real.run("publish", "-f", APPLICATION, "--wait", "--timeout", PATIENCE.toSeconds() + "s");
        connected.startUsers(federation, PATIENCE);
        this.users = startUsers(federation, PER_SECOND);
    }

    /** Starts to request the page of {@link #APPLICATION}; returns after the first good response. */
    static TrafficGenerator startUsers(Federation federation, int perSecond) {
        TrafficGenerator users = TrafficGenerator.start(
                federation.real().dns(), "productpage.bookinfo.svc.clusterset.local", 9080, "/productpage", perSecond);
        users.awaitAnswer(PATIENCE);
        return users;
    }

    /** Returns the second Bookinfo, whose components call each other by name. */
    ConnectedBookinfo connected() {
        return connected;
    }

    /** Sets a single objective and waits until all moves are finished. */
    void wish(String objective) {
        real.run("set", "qos", "bookinfo", objective + "=1", "--wait", "--timeout", PATIENCE.toSeconds() + "s");
    }

    /** Returns the clusters with an available Deployment of that name. */
    List<String> clustersOf(String deployment) {
        return federation.clusters().stream()
                .map(TestbedClusterSpec::name)
                .filter(cluster -> federation.member(cluster).alive())
                .filter(cluster -> federation
                        .member(cluster)
                        .view()
                        .get(ApiResource.DEPLOYMENTS, "bookinfo", deployment)
                        .filter(DeploymentAvailability::isAvailable)
                        .isPresent())
                .toList();
    }

    /** Returns what users saw since the last call. */
    TrafficSummary users() {
        TrafficSummary seen = users.takeSummary();
        System.out.println("[users] " + seen.text());
        return seen;
    }

    /** Waits until requests succeed again. */
    void awaitCalm() {
        users.awaitNoFailures(PATIENCE);
        federation.real().forgetUnansweredConnections();
    }

    @Override
    public void close() {
        users.close();
        connected.close();
    }
}
