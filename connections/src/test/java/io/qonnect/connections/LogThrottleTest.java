package io.qonnect.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogThrottleTest {
    private final LogThrottle complaint = new LogThrottle();

    private boolean isDue(String what, long second) {
        return complaint.isDue(what, TimeUnit.SECONDS.toNanos(second));
    }

    @Test
    void repeatsOnceAMinuteAndLogsNewMessageAtOnce() {
        assertThat(isDue("no password", 1)).isTrue();
        assertThat(isDue("no password", 60)).isFalse();
        assertThat(isDue("no password", 61)).isTrue();
        assertThat(isDue("no right", 62)).isTrue();
    }
}
