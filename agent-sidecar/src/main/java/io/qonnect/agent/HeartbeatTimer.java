package io.qonnect.agent;

import io.qonnect.agent.loop.ThreadedAgentTaskExecutor;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends heartbeats from its own thread, so that a busy cluster is not mistaken for a lost one. The heartbeats stop
 * while the agent's event loop hangs, as such a cluster must not count as alive.
 */
final class HeartbeatTimer {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatTimer.class);

    /** Time without an answer after which the event loop counts as hanging. */
    private static final long LOOP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread heartbeatThread = new Thread(task, "heart");
        heartbeatThread.setDaemon(true);
        return heartbeatThread;
    });

    private final ThreadedAgentTaskExecutor loop;
    private final Runnable sendHeartbeat;
    private volatile long answeredAt;

    /**
     * Creates the timer.
     *
     * @param sendHeartbeat sends one heartbeat
     */
    HeartbeatTimer(ThreadedAgentTaskExecutor loop, Runnable sendHeartbeat) {
        this.loop = loop;
        this.sendHeartbeat = sendHeartbeat;
    }

    /** Starts the heartbeats; the first one is sent at once. */
    void start(Duration every) {
        answeredAt = System.nanoTime();
        var _ = thread.scheduleWithFixedDelay(this::sendHeartbeat, 0, every.toMillis(), TimeUnit.MILLISECONDS);
    }

    void stop() {
        thread.shutdownNow();
    }

    private void sendHeartbeat() {
        try {
            loop.runInLoop(() -> answeredAt = System.nanoTime());
            if (System.nanoTime() - answeredAt < LOOP_TIMEOUT_NANOS) {
                sendHeartbeat.run();
            }
        } catch (RuntimeException bug) {
            LOG.error("sending a heartbeat failed; the next one is sent as scheduled", bug);
        }
    }
}
