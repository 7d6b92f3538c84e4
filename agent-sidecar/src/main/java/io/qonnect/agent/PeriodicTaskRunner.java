package io.qonnect.agent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs blocking tasks in one thread, at once or in rounds. The thread starts with the first task. */
final class PeriodicTaskRunner implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTaskRunner.class);

    /** Mean pause between rounds. Each pause is up to a fifth longer or shorter, so that agents spread out. */
    private static final long ROUND_MILLIS = 10_000;

    private final ScheduledExecutorService executor;

    private final long roundMillis;

    /** Creates a runner whose rounds are at least as far apart as the heartbeats of a quiet site. */
    PeriodicTaskRunner(String name, Duration quietInterval) {
        roundMillis = Math.max(ROUND_MILLIS, quietInterval.toMillis());
        ThreadFactory factory = task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
        // tasks submitted after shutdown are dropped
        executor = new ScheduledThreadPoolExecutor(1, factory, new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(() -> runLogged(task));
    }

    void later(Runnable task) {
        long pause = ThreadLocalRandom.current().nextLong(roundMillis * 4 / 5, roundMillis * 6 / 5);
        var _ = executor.schedule(() -> runLogged(task), pause, TimeUnit.MILLISECONDS);
    }

    void repeat(Runnable task) {
        later(() -> {
            runLogged(task);
            repeat(task);
        });
    }

    static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failed) {
            LOG.error("a task for the links failed with an unexpected error", failed);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
