package io.qonnect.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.loop.ThreadedAgentTaskExecutor;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeartbeatTimerTest {
    @Test
    void continuesAfterAFailedHeartbeat() throws InterruptedException {
        CountDownLatch beats = new CountDownLatch(3);
        try (ThreadedAgentTaskExecutor loop = new ThreadedAgentTaskExecutor(1)) {
            HeartbeatTimer heart = new HeartbeatTimer(loop, () -> {
                beats.countDown();
                throw new IllegalStateException("a bug");
            });
            heart.start(Duration.ofMillis(1));
            assertThat(beats.await(10, TimeUnit.SECONDS)).isTrue();
            heart.stop();
        }
    }
}
