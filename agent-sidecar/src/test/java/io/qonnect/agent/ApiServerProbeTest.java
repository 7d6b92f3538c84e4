package io.qonnect.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiServerProbeTest {
    private static final Duration NOTHING = Duration.ZERO;

    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean answers = true;
    private volatile boolean lives = true;
    private final ApiServerProbe probe = new ApiServerProbe(this::request, this::lives, () -> true, NOTHING);
    private CountDownLatch looks = new CountDownLatch(0);

    @AfterEach
    void end() {
        probe.stop();
        end.countDown();
    }

    /**
     * A busy server that queues or refuses requests must still count as reachable. Otherwise the lead would move all
     * components out of the cluster.
     */
    @Test
    void reportsALiveServerThatRefusesRequestsAsReachable() throws Exception {
        answers = false;
        looks = new CountDownLatch(2);

        probe.start();

        assertThat(looks.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(probe.isReachable()).isTrue();
    }

    @Test
    void reportsASilentServerAsUnreachable() throws Exception {
        answers = false;
        lives = false;

        probe.start();

        until(() -> !probe.isReachable());
        answers = true;
        until(probe::isReachable);
    }

    /**
     * The test makes all requests hang, and expects the probe to report the server as unreachable before the regular
     * request times out.
     */
    @Test
    void noticesASilentServerWhileARequestWaits() throws Exception {
        lives = false;
        ApiServerProbe waits = new ApiServerProbe(this::waitForEver, this::lives, () -> true, NOTHING);

        waits.start();

        until(() -> !waits.isReachable());
        assertThat(requests).hasValue(1);
        lives = true;
        until(waits::isReachable);
        waits.stop();
    }

    private boolean request() {
        requests.incrementAndGet();
        return answers;
    }

    private boolean waitForEver() {
        requests.incrementAndGet();
        try {
            end.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private boolean lives() {
        looks.countDown();
        return lives;
    }

    private static void until(BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as("hundredths of a second").isLessThan(2_000);
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }
}
