package io.qonnect.agent.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FenceKeeperTest {
    private static final long MS = 1_000_000L;
    private static final long FENCE_MILLIS = 8_000;

    private final FenceKeeper keeper = new FenceKeeper("a", Duration.ofMillis(250), 0);
    private long now;
    private long sequence;

    /** Runs the agent and a watchdog for this time; the agent's heartbeats are acknowledged, or not. */
    private void run(long millis, boolean heard) {
        for (long end = now + millis * MS; now < end; now += 250 * MS) {
            if (keeper.looks(now)) {
                keeper.saw("version-" + now, FENCE_MILLIS, now);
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
        assertThat(keeper.isHeard(now)).isFalse();
        run(2_000, true);
        assertThat(keeper.isHeard(now)).isTrue();
        assertThat(keeper.fenceMillis(now)).isEqualTo(FENCE_MILLIS);
    }

    /** The first heartbeat waits for this result. */
    @Test
    void knowsAWatchdogOnceItsLeaseHasChanged() {
        assertThat(keeper.knowsWatchdog(now)).isFalse();
        keeper.saw(null, 0, now);
        assertThat(keeper.knowsWatchdog(now)).isTrue();
        keeper.saw("1", FENCE_MILLIS, now);
        assertThat(keeper.knowsWatchdog(now)).isFalse();
        keeper.saw("2", FENCE_MILLIS, now);
        assertThat(keeper.knowsWatchdog(now)).isTrue();
        assertThat(keeper.fenceMillis(now)).isEqualTo(FENCE_MILLIS);
    }

    @Test
    void countsBeatsFromZeroAfterAGap() {
        run(5_000, true);
        run(4_000, false);
        assertThat(keeper.isHeard(now)).isFalse();
        run(250, true);
        assertThat(keeper.isHeard(now))
                .as("one heartbeat is no sign that the watchdog knows")
                .isFalse();
        run(2_000, true);
        assertThat(keeper.isHeard(now)).isTrue();
    }

    @Test
    void acceptsOnlyCommandsFromAfterTheGap() {
        run(5_000, true);
        ReportPosition before = new ReportPosition("a", sequence);
        assertThat(keeper.isAnswered(before, now)).isTrue();
        run(4_000, false);
        run(3_000, true);
        assertThat(keeper.isAnswered(before, now)).isFalse();
        assertThat(keeper.isAnswered(new ReportPosition("a", sequence), now)).isTrue();
        assertThat(keeper.isAnswered(new ReportPosition("b", sequence), now)).isFalse();
    }

    @Test
    void writesNoBeatsWithoutAWatchdog() {
        keeper.acknowledged(1, 0, 0);
        assertThat(keeper.due(250 * MS)).isEmpty();
        assertThat(keeper.isHeard(250 * MS)).isTrue();
    }
}
