package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.ExternalEndpoint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.report.NetworkReport;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the placement of a component by the round-trip time from each cluster to an address that the component names.
 */
class CalledAddressTest {
    private static final String BROKER = "kafka.example.org:9092";
    private static final Dependency.Limit LIMIT = new Dependency.Limit(20, "20 ms", false);

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void joinClusters() {
        List.of("a", "b", "c").forEach(lead::cluster);
    }

    @Test
    void waitsForAllMeasurementsAndTakesTheBestClusterWithinTheLimit() {
        publish(LIMIT, 0);
        measure("c", 3.0);
        measure("a", 50.0);
        assertThat(lead.decided()).isFalse();

        measure("b", 12.0);

        assertThat(lead.states()).containsExactly("filter@b:Preparing");
        assertThat(lead.decision().choices().get(0).why())
                .startsWith(
                        "filter -> b: placed by its distance to " + BROKER
                                + ", in one choice for the whole application.",
                        "filter in b calls " + BROKER + " over 12.00 ms, which keeps maxLatency 20 ms (Required).",
                        "Not a, which is better for filter alone: filter in a calls " + BROKER
                                + " over 50.00 ms, which breaks maxLatency 20 ms (Required).");
    }

    @Test
    void weighsTheRoundTripWithoutALimit() {
        publish(null, 1);
        measure("a", 50.0);
        measure("b", 40.0);
        measure("c", 3.0);

        assertThat(lead.states()).containsExactly("filter@c:Preparing");
    }

    @Test
    void goesOnWithoutAnAgentThatDoesNotMeasure() {
        publish(LIMIT, 0);
        measure("c", 3.0);

        lead.pass(Duration.ofNanos(FirstLatencyMeasurementGate.MAX_WAIT_NANOS));

        assertThat(lead.states()).containsExactly("filter@c:Preparing");
    }

    @Test
    void staysPendingUntilAClusterReachesTheAddress() {
        publish(LIMIT, 0);
        List.of("a", "b", "c").forEach(cluster -> measure(cluster, null));
        assertThat(lead.decision().pending().get(0).message()).contains(BROKER + " over an unknown distance");

        measure("b", 5.0);

        assertThat(lead.states()).containsExactly("filter@b:Preparing");
    }

    @Test
    void leavesAClusterThatHasBecomeTooFar() {
        publish(LIMIT, 0);
        List.of("a", "b", "c").forEach(cluster -> measure(cluster, 5.0));
        lead.settle();

        measure("a", 80.0);

        assertThat(lead.states()).containsExactly("filter@a:Serving", "filter@b:Preparing");
    }

    private void publish(Dependency.@Nullable Limit limit, double latencyWeight) {
        ComponentSpec filter =
                Bookinfo.component("filter", Tier.edge).withAddresses(List.of(new ExternalEndpoint(BROKER, limit)));
        lead.wish(ShopWishes.wish(
                new SpecBuilder().component(filter).only(Objective.energy).weight(Objective.latency, latencyWeight),
                1));
        lead.sheet("filter a=0.9 b=0.8 c=0.7");
    }

    /**
     * Reports a cluster's round trip to the address.
     *
     * @param millis null = the connection fails
     */
    private void measure(String cluster, @Nullable Double millis) {
        NetworkReport.Connection connection =
                new NetworkReport.Connection(ProbePeers.Peer.at(BROKER), millis, 0, millis == null ? "refused" : null);
        lead.measures(cluster, new NetworkReport(ServiceEndpoints.NONE, List.of(), List.of(connection)));
    }
}
