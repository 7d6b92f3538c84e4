package io.qonnect.agent;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Tracks whether the member cluster's API server is reachable, which the heartbeats report. Any response to the agent's
 * regular request shows that the server is reachable. A busy server may queue or reject this request, so the server
 * counts as unreachable only when {@code /livez}, which is never queued, does not respond either.
 */
final class ApiServerProbe {
    /** Interval of the request that shows whether the API server is reachable. */
    private static final long PROBE_MILLIS = 1_000;

    /**
     * Longer polling interval, used while polling serves only to detect an API server that hangs. It is shorter than
     * the timeout after which a server without a response is probed at {@code /livez}.
     */
    private static final long IDLE_PROBE_MILLIS = 3_500;

    /**
     * Delay before the next request after a request got no response. QONNECT's lead process treats the cluster as lost
     * once the server has been reported unreachable for a second. The delay is short so that a single missed response
     * does not have this effect.
     */
    private static final long RETRY_MILLIS = 100;

    private static final long TIMEOUT_CHECK_MILLIS = 500;

    private final BooleanSupplier request;
    private final BooleanSupplier livez;
    private final BooleanSupplier idle;
    private final long timeoutNanos;
    private final Semaphore wakeUps = new Semaphore(0);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean reachable = true;
    private volatile long answeredAt;

    /**
     * Creates the probe.
     *
     * @param request the regular request; returns whether the server responded
     * @param livez sends a request to {@code /livez}
     * @param idle returns whether the probe may poll less often, because the caller will call {@link #wake} when it
     *     needs a prompt request
     * @param timeout time without a response after which {@code /livez} is probed
     */
    ApiServerProbe(BooleanSupplier request, BooleanSupplier livez, BooleanSupplier idle, Duration timeout) {
        this.idle = idle;
        this.request = request;
        this.livez = livez;
        this.timeoutNanos = timeout.toNanos();
    }

    /** Starts the probe in threads of its own, so that a server that does not answer cannot delay a heartbeat. */
    void start() {
        answeredAt = System.nanoTime();
        thread("probe", this::probe);
        thread("life", this::checkTimeout);
    }

    void stop() {
        stopped.countDown();
        wake();
    }

    /** Sends the next regular request at once. */
    void wake() {
        wakeUps.release();
    }

    boolean isReachable() {
        return reachable;
    }

    private void probe() throws InterruptedException {
        while (stopped.getCount() > 0) {
            boolean answered = request.getAsBoolean();
            if (answered) {
                answeredAt = System.nanoTime();
            }
            reachable = answered || livez.getAsBoolean();
            long interval = answered && idle.getAsBoolean() ? IDLE_PROBE_MILLIS : PROBE_MILLIS;
            var _ = wakeUps.tryAcquire(reachable ? interval : RETRY_MILLIS, TimeUnit.MILLISECONDS);
            wakeUps.drainPermits();
        }
    }

    /** Probes {@code /livez} while the regular request is overdue. */
    private void checkTimeout() throws InterruptedException {
        while (!stopped.await(Math.max(TIMEOUT_CHECK_MILLIS, millisUntilOverdue()), TimeUnit.MILLISECONDS)) {
            if (millisUntilOverdue() <= 0) {
                reachable = livez.getAsBoolean();
            }
        }
    }

    private long millisUntilOverdue() {
        return TimeUnit.NANOSECONDS.toMillis(answeredAt + timeoutNanos - System.nanoTime());
    }

    private interface Loop {
        void run() throws InterruptedException;
    }

    private static void thread(String name, Loop loop) {
        Thread thread = new Thread(
                () -> {
                    try {
                        loop.run();
                    } catch (InterruptedException interrupted) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }
}
