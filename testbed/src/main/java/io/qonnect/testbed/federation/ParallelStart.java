package io.qonnect.testbed.federation;

import io.qonnect.testbed.TestbedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Starts parts of a federation side by side. */
final class ParallelStart {
    private ParallelStart() {}

    /** Runs the tasks, and returns when all have ended. Throws the failure of the first task that failed. */
    static void run(List<Runnable> tasks) {
        ExecutorService pool = Executors.newFixedThreadPool(Math.min(4, tasks.size()));
        try {
            List<Future<?>> running = new ArrayList<>();
            tasks.forEach(task -> running.add(pool.submit(task)));
            for (Future<?> task : running) {
                task.get();
            }
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            throw cause instanceof TestbedException known ? known : new TestbedException("starting failed", failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while starting", interrupted);
        } finally {
            awaitTermination(pool);
        }
    }

    /** Waits for running starts to end, so that nothing is started after the rest was closed. */
    private static void awaitTermination(ExecutorService pool) {
        pool.shutdownNow();
        try {
            if (!pool.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new TestbedException("a start could not be stopped");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
