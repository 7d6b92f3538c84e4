package io.qonnect.testbed.process;

import io.qonnect.testbed.TestbedException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for started processes to become ready. */
public final class ReadinessWaiter {
    private static final int LAST_LINES = 15;
    private static final int QUICK_MILLIS = 20;

    private ReadinessWaiter() {}

    /**
     * Polls a condition until the process is ready. Unlike {@link #await}, also kills the process if it does not become
     * ready.
     */
    public static void awaitOrKill(ChildProcess proc, Duration timeout, BooleanSupplier ready) {
        try {
            await(proc, timeout, ready);
        } catch (RuntimeException notReady) {
            proc.kill();
            throw notReady;
        }
    }

    /**
     * Polls a condition every 20 ms until the process is ready. Fails as {@link #await(ChildProcess, Duration, int,
     * BooleanSupplier)} does: if the process ends first or the timeout expires.
     */
    public static void await(ChildProcess proc, Duration timeout, BooleanSupplier ready) {
        await(proc, timeout, QUICK_MILLIS, ready);
    }

    /**
     * Polls a condition until it is true.
     * @param timeout how long the process may make no progress, see {@link StartProgress}
     * @param everyMillis polling interval
     * @throws TestbedException with the last lines of the log, if the process ends first or the timeout expires
     */
    public static void await(ChildProcess proc, Duration timeout, int everyMillis, BooleanSupplier ready) {
        long start = System.nanoTime();
        StartProgress progress = new StartProgress(timeout);
        while (!ready.getAsBoolean()) {
            if (!proc.alive()) {
                throw new TestbedException(proc.name() + " ended with code " + proc.exitCode()
                        + " before it was ready; its log " + proc.log() + " ends with:\n"
                        + LogTail.of(proc.log(), LAST_LINES));
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            progress.observe(waited, proc.processorTime());
            if (progress.isStuck(waited)) {
                throw new TestbedException(proc.name() + " was not ready after " + waited.toSeconds() + " s; its log "
                        + proc.log() + " ends with:\n" + LogTail.of(proc.log(), LAST_LINES)
                        + "If the machine is busy, try again when it is not, or with fewer clusters.");
            }
            pollPause(everyMillis);
        }
    }

    static void pollPause(int millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while waiting", interrupted);
        }
    }
}
