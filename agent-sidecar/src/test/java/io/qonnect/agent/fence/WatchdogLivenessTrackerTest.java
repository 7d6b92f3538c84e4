package io.qonnect.agent.fence;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchdogLivenessTrackerTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void countsAsRunningWhileItsLeaseChanges() {
        WatchdogLivenessTracker sighting = new WatchdogLivenessTracker();
        sighting.read("1", 40_000, 0);
        assertThat(sighting.fenceMillis(0)).as("it may be of long ago").isNull();

        sighting.read("2", 40_000, 4 * SECOND);
        sighting.read("2", 40_000, 8 * SECOND);
        assertThat(sighting.fenceMillis(23 * SECOND)).isEqualTo(40_000);
        assertThat(sighting.fenceMillis(24 * SECOND)).isNull();
        assertThat(sighting.knownFenceMillis()).isEqualTo(40_000);

        sighting.read("3", 40_000, 30 * SECOND);
        assertThat(sighting.fenceMillis(30 * SECOND)).isEqualTo(40_000);
        sighting.read(null, 0, 31 * SECOND);
        assertThat(sighting.fenceMillis(31 * SECOND)).isNull();
        assertThat(sighting.knownFenceMillis()).isZero();
    }
}
