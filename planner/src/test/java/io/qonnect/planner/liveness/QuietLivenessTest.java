package io.qonnect.planner.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuietLivenessTest {
    private static final long SECOND = 1_000_000_000L;

    private final ClusterLivenessTracker liveness = new ClusterLivenessTracker(
            new LivenessTimeouts(3 * SECOND, 10 * SECOND, 10 * SECOND, 0.5, 0), cluster -> false);
    private long now;

    @Test
    void suspectsAfterThreeIntervalsAndLosesAfterTen() {
        beat(60, "shop");
        assertThat(stateAfter(179, "shop")).isEqualTo(ClusterState.Alive);
        assertThat(stateAfter(1, "shop")).isEqualTo(ClusterState.Suspected);
        assertThat(stateAfter(419, "shop")).isEqualTo(ClusterState.Suspected);
        assertThat(stateAfter(1, "shop")).isEqualTo(ClusterState.Lost);
        beat(60, "shop");
        assertThat(stateAfter(10, "shop")).isEqualTo(ClusterState.Alive);
    }

    @Test
    void longIntervalsDelayNoOtherFailover() {
        beat(60, "a", "b", "cloud");
        assertThat(stateAfter(60, "cloud")).isEqualTo(ClusterState.Alive);
        beat(60, "a", "b");
        beat(0, "cloud");

        assertThat(stateAfter(10, "cloud")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void quietClustersHideNoMassFailure() {
        beat(60, "a", "b", "c");
        beat(0, "cloud", "fog");

        assertThat(stateAfter(60, "cloud")).isEqualTo(ClusterState.Suspected);
        assertThat(liveness.massFailure()).get().asString().contains("2 of 2");
    }

    private void beat(int quietSeconds, String... clusters) {
        for (String cluster : clusters) {
            liveness.setQuietInterval(cluster, quietSeconds * SECOND, now);
            liveness.recordHeartbeat(cluster, now);
        }
    }

    private ClusterState stateAfter(int seconds, String cluster) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            liveness.advance(now);
            liveness.readTo(cluster, now);
        }
        return liveness.state(cluster);
    }
}
