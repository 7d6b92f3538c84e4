package io.qonnect.testbed.sim.control;

import io.qonnect.testbed.sim.api.StatusError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work queue of one cluster. Tasks run one after the other, and a task that is queued several times runs once.
 * While the queue is stopped, tasks are dropped.
 */
final class WorkQueue {
    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);
    private static final long RETRY_MILLIS = 20;

    private final ScheduledExecutorService threads;
    private final Map<String, Runnable> due = new LinkedHashMap<>();
    private boolean running;
    private boolean draining;
    private long stopCount;

    WorkQueue(ScheduledExecutorService threads) {
        this.threads = threads;
    }

    synchronized void start() {
        running = true;
    }

    synchronized void stop() {
        running = false;
        stopCount++;
        due.clear();
    }

    /** Queues a task. */
    synchronized void enqueue(String name, Runnable task) {
        if (!running) {
            return;
        }
        due.putIfAbsent(name, task);
        if (!draining) {
            draining = true;
            threads.execute(this::drain);
        }
    }

    /** Queues a task after a delay, unless the queue is stopped in between. */
    synchronized void enqueueAfter(long millis, String name, Runnable task) {
        long expectedStopCount = stopCount;
        var _ = threads.schedule(() -> enqueueIfCurrent(expectedStopCount, name, task), millis, TimeUnit.MILLISECONDS);
    }

    private synchronized void enqueueIfCurrent(long expectedStopCount, String name, Runnable task) {
        if (stopCount == expectedStopCount) {
            enqueue(name, task);
        }
    }

    private synchronized @Nullable Runnable next() {
        var first = due.entrySet().iterator();
        if (!first.hasNext()) {
            draining = false;
            return null;
        }
        Map.Entry<String, Runnable> entry = first.next();
        first.remove();
        String name = entry.getKey();
        Runnable task = entry.getValue();
        return () -> attempt(name, task);
    }

    private void attempt(String name, Runnable task) {
        try {
            task.run();
        } catch (StatusError refusal) {
            LOG.debug("refused task={} why={}", name, refusal.getMessage());
            if (refusal.code() != 404 && refusal.code() != 403) {
                enqueueAfter(RETRY_MILLIS, name, task);
            }
        } catch (RuntimeException bug) {
            LOG.error("failed task={}", name, bug);
        }
    }

    private void drain() {
        for (Runnable task = next(); task != null; task = next()) {
            task.run();
        }
    }
}
