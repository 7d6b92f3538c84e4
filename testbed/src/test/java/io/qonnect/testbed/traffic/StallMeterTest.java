package io.qonnect.testbed.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class StallMeterTest {
    @Test
    void aThreadThatDoesNotRunStallsAlsoWhileOthersAsk() throws Exception {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (StallMeter meter = StallMeter.of(thread)) {
            long from = System.nanoTime();
            thread.execute(released::join);
            await().pollInterval(Duration.ofMillis(10))
                    .until(() -> meter.between(from, System.nanoTime()).toMillis() >= 300);
            long to = System.nanoTime();
            released.complete(null);
            thread.submit(() -> {}).get();

            assertThat(meter.between(from, to)).isBetween(Duration.ofMillis(300), Duration.ofNanos(to - from));
        } finally {
            released.complete(null);
            thread.shutdownNow();
        }
    }
}
