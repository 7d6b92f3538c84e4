package io.qonnect.testbed.process;

import io.qonnect.testbed.TestbedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs independent tasks in parallel. */
public final class ParallelTaskRunner {
    private ParallelTaskRunner() {}

    /** Runs all tasks at once. */
    public static void run(List<Runnable> steps) {
        run(steps, Math.max(1, steps.size()));
    }

    /**
     * Runs the tasks with limited concurrency and returns when all have ended. Throws the first failure, if there was
     * one.
     */
    public static void run(List<Runnable> steps, int atOnce) {
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        try {
            List<Future<?>> running = new ArrayList<>();
            steps.forEach(step -> running.add(threads.submit(step)));
            List<Throwable> failures = new ArrayList<>();
            for (Future<?> step : running) {
                try {
                    step.get();
                } catch (ExecutionException failed) {
                    failures.add(failed.getCause());
                }
            }
            if (!failures.isEmpty()) {
                Throwable first = failures.get(0);
                throw first instanceof TestbedException known
                        ? known
                        : new TestbedException("a step failed: " + first, first);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while starting", interrupted);
        } finally {
            awaitTermination(threads);
        }
    }

    /**
     * Interrupts the running tasks and waits for them to end, so that no task starts something after the caller has
     * cleaned up.
     */
    private static void awaitTermination(ExecutorService threads) {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new TestbedException("a step could not be stopped");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
