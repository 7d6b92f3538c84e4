package io.qonnect.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.Heartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeartbeatPacerTest {
    private static final Heartbeat QUIET = Heartbeat.builder(60_000).build();

    private final HeartbeatPacer pacer = new HeartbeatPacer();

    @Test
    void sendsEveryUsualHeartbeat() {
        assertThat(sent(Heartbeat.builder(1_000).build(), 0, 30, true)).hasSize(30);
    }

    @Test
    void sendsNewsAtOnceAndOtherwiseOnceInAnInterval() {
        assertThat(sent(QUIET, 0, 130, true)).containsExactly(0, 1, 2, 3, 63, 123);
        assertThat(sent(QUIET.withApiServerReachable(false), 130, 140, true)).containsExactly(130, 131, 132, 133);
    }

    @Test
    void followsAnOutageOrAPauseWithSeveralHeartbeats() {
        sent(QUIET, 0, 10, true);
        assertThat(sent(QUIET, 10, 76, false)).containsExactly(63, 74, 75);
        assertThat(sent(QUIET, 76, 100, true)).hasSize(4);
        assertThat(sent(QUIET, 1_000, 1_030, true)).hasSize(4);
    }

    /** Offers a heartbeat every second, and returns the seconds in which it was sent. */
    private List<Integer> sent(Heartbeat heartbeat, int from, int to, boolean acknowledged) {
        List<Integer> seconds = new ArrayList<>();
        for (int second = from; second < to; second++) {
            long now = TimeUnit.SECONDS.toNanos(second);
            if (pacer.trySend(heartbeat, now)) {
                seconds.add(second);
                if (acknowledged) {
                    pacer.onAcknowledged(now, now);
                }
            }
        }
        return seconds;
    }
}
