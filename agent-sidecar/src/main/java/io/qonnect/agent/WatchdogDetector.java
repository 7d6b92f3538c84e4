package io.qonnect.agent;

import io.qonnect.agent.reconcile.api.ApiFailure;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a {@link Watchdog} runs in the cluster, so that the agent's first heartbeat can report it.
 * Components that must never run in two clusters fail over only from a cluster that has reported a watchdog.
 */
final class WatchdogDetector {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogDetector.class);

    /**
     * Longest wait for a watchdog to renew its Lease, in heartbeat intervals. A running watchdog renews its Lease
     * within this time.
     */
    private static final int MAX_WAIT_HEARTBEATS = 4;

    /** Interval at which a waiting thread checks for a result. */
    private static final long POLL_MILLIS = 50;

    private final FenceLeaseClient fencing;
    private final Duration heartbeat;
    private final CountDownLatch closed;
    private final CountDownLatch ended = new CountDownLatch(1);

    /**
     * Creates the detector.
     *
     * @param closed counted down when the agent ends
     */
    WatchdogDetector(FenceLeaseClient fencing, Duration heartbeat, CountDownLatch closed) {
        this.fencing = fencing;
        this.heartbeat = heartbeat;
        this.closed = closed;
    }

    void start() {
        Thread pollThread = new Thread(this::pollUntilEnded, "watchdog");
        pollThread.setDaemon(true);
        pollThread.start();
    }

    /**
     * Ends the search for a watchdog once this agent is the active one. From then on the agent checks for the watchdog
     * whenever it renews its own Lease.
     */
    void end() {
        ended.countDown();
    }

    /**
     * Waits until it is known whether there is a watchdog, or until the agent closes. If the watchdog is dead, the wait
     * ends after the time in which a running watchdog would have renewed its Lease.
     */
    void await() throws InterruptedException {
        long end = System.nanoTime() + MAX_WAIT_HEARTBEATS * heartbeat.toNanos();
        while (!fencing.knowsWatchdog() && System.nanoTime() - end < 0) {
            if (closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }

    private void pollUntilEnded() {
        try {
            do {
                pollOnce();
            } while (closed.getCount() > 0 && !ended.await(heartbeat.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void pollOnce() {
        try {
            fencing.pollWatchdog();
        } catch (ApiFailure failure) {
            LOG.debug("the watchdog's lease cannot be read yet why={}", failure.getMessage());
        }
    }
}
