package io.qonnect.agent.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WatchOutageTrackerTest {
    private final WatchOutageTracker health = new WatchOutageTracker();

    @Test
    void reportsALongFailureAndTheRecoveryOnce() {
        assertThat(failed(5)).isFalse();
        assertThat(failed(34)).isFalse();
        assertThat(failed(35)).isTrue();
        assertThat(failed(90)).isFalse();
        assertThat(health.succeeded()).isTrue();
        assertThat(health.succeeded()).isFalse();
    }

    @Test
    void ignoresShortFailures() {
        assertThat(failed(0)).isFalse();
        assertThat(health.succeeded()).isFalse();
        assertThat(failed(31)).isFalse();
    }

    private boolean failed(long second) {
        return health.failed(TimeUnit.SECONDS.toNanos(second));
    }
}
