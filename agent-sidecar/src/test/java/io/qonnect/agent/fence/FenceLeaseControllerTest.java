package io.qonnect.agent.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FenceLeaseControllerTest {
    private static final long MS = 1_000_000L;
    private static final long FENCE_MILLIS = 8_000;

    private final FenceLeaseController keeper = new FenceLeaseController("a", Duration.ofMillis(250), 0);
    private long now;
    private long sequence;

    /**
     * Simulates the agent and a watchdog for the given time. The agent's heartbeats are acknowledged only if
     * {@code heard} is true.
     */
    private void run(long millis, boolean heard) {
        for (long end = now + millis * MS; now < end; now += 250 * MS) {
            if (keeper.tryStartWatchdogPoll(now)) {
                keeper.recordWatchdogLease("version-" + now, FENCE_MILLIS, now);
            }
            sequence++;
            if (heard) {
                keeper.acknowledged(sequence, now, now);
            }
            if (keeper.due(now).isPresent()) {
                keeper.written(now);
            }
        }
    }

    @Test
    void isNotHeardBeforeThreeBeats() {
        run(750, true);
        assertThat(keeper.hasRecentAck(now)).isFalse();
        run(2_000, true);
        assertThat(keeper.hasRecentAck(now)).isTrue();
        assertThat(keeper.fenceMillis(now)).isEqualTo(FENCE_MILLIS);
    }

    /**
     * A watchdog must count as known only after its Lease has changed. The agent delays its first heartbeat until it
     * knows whether there is a watchdog.
     */
    @Test
    void knowsAWatchdogOnceItsLeaseHasChanged() {
        assertThat(keeper.knowsWatchdog(now)).isFalse();
        keeper.recordWatchdogLease(null, 0, now);
        assertThat(keeper.knowsWatchdog(now)).isTrue();
        keeper.recordWatchdogLease("1", FENCE_MILLIS, now);
        assertThat(keeper.knowsWatchdog(now)).isFalse();
        keeper.recordWatchdogLease("2", FENCE_MILLIS, now);
        assertThat(keeper.knowsWatchdog(now)).isTrue();
        assertThat(keeper.fenceMillis(now)).isEqualTo(FENCE_MILLIS);
    }

    @Test
    void countsBeatsFromZeroAfterAGap() {
        run(5_000, true);
        run(4_000, false);
        assertThat(keeper.hasRecentAck(now)).isFalse();
        run(250, true);
        assertThat(keeper.hasRecentAck(now))
                .as("one heartbeat is no sign that the watchdog knows")
                .isFalse();
        run(2_000, true);
        assertThat(keeper.hasRecentAck(now)).isTrue();
    }

    @Test
    void acceptsOnlyCommandsFromAfterTheGap() {
        run(5_000, true);
        ReportPosition before = new ReportPosition("a", sequence);
        assertThat(keeper.isCommandFresh(before, now)).isTrue();
        run(4_000, false);
        run(3_000, true);
        assertThat(keeper.isCommandFresh(before, now)).isFalse();
        assertThat(keeper.isCommandFresh(new ReportPosition("a", sequence), now))
                .isTrue();
        assertThat(keeper.isCommandFresh(new ReportPosition("b", sequence), now))
                .isFalse();
    }

    @Test
    void writesNoBeatsWithoutAWatchdog() {
        keeper.acknowledged(1, 0, 0);
        assertThat(keeper.due(250 * MS)).isEmpty();
        assertThat(keeper.hasRecentAck(250 * MS)).isTrue();
    }
}
