package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.planner.joint.RoundTripTime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RoundTripTimeStoreTest {
    private static final long SECOND = 1_000_000_000L;

    private final RoundTripTimeStore distances = new RoundTripTimeStore();

    @Test
    void declaredWinsInBothDirectionsUntilItIsTakenBack() {
        distances.measure("b", towards("a", 40.0, 0), 0);
        distances.declare(
                "a",
                ClusterRegistration.open("a", Tier.edge, null, null, Map.of(), Map.of())
                        .withConnectivity(TestRecords.connectivity(null, null, null, Map.of("b", "12 ms"))));
        assertThat(distances.between("b", "a")).isEqualTo(new RoundTripTime(12, 0));

        distances.declare("a", null);
        assertThat(distances.between("a", "b")).isEqualTo(new RoundTripTime(40, 4));
    }

    @Test
    void longerDirectionCounts() {
        distances.measure("a", towards("b", 10.0, 0), 0);
        distances.measure("b", towards("a", 30.0, 0), 0);
        assertThat(distances.between("a", "b")).isEqualTo(new RoundTripTime(30, 3));
    }

    @Test
    void noiseChangesNothingButTheAge() {
        distances.measure("a", towards("b", 40.0, 0), 0);
        assertThat(distances.advance(0)).isTrue();

        distances.measure("a", towards("b", 43.9, 0), 200 * SECOND);
        distances.measure("a", towards("b", 36.1, 0), 200 * SECOND);
        assertThat(distances.advance(400 * SECOND)).isFalse();
        assertThat(distances.between("a", "b")).isEqualTo(new RoundTripTime(40, 4));

        distances.measure("a", towards("b", 50.0, 0), 400 * SECOND);
        assertThat(distances.advance(400 * SECOND)).isTrue();
    }

    @Test
    void measurementIsForgottenAfterFiveMinutes() {
        distances.measure("a", towards("b", 40.0, 100_000), 0);
        distances.advance(199 * SECOND);
        assertThat(distances.between("a", "b")).isNotNull();

        assertThat(distances.advance(200 * SECOND)).isTrue();
        assertThat(distances.between("a", "b")).isNull();
    }

    @Test
    void lastingFailureInOneDirectionIsNoDistance() {
        distances.measure("a", towards("b", 40.0, 0), 0);
        distances.measure("b", towards("a", 40.0, 0), 0);
        distances.measure("a", towards("b", null, 0), 0);
        distances.measure("a", towards("b", null, 0), 60 * SECOND);
        distances.advance(60 * SECOND);
        assertThat(distances.between("a", "b")).isNotNull();

        distances.advance(120 * SECOND);
        distances.measure("a", towards("b", null, 0), 120 * SECOND);
        assertThat(distances.between("a", "b")).isNull();
    }

    /** Returns the report of one connection; null milliseconds = the connection failed. */
    static NetworkReport towards(String cluster, @Nullable Double millis, long ageMillis) {
        ProbePeers.Peer peer = TestRecords.peer(cluster, "node ports", "10.0.0.1", 30000);
        String failure = millis == null ? "connection refused" : null;
        return new NetworkReport(
                ServiceEndpoints.NONE,
                List.of(),
                List.of(new NetworkReport.Connection(peer, millis, ageMillis, failure)));
    }
}
