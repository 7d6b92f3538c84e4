package io.qonnect.testbed.command.federation;

import java.util.concurrent.locks.LockSupport;

/**
 * A cleanup that runs exactly once, either when the command closes it or when a signal ends the process. A signal also
 * interrupts the command, which would otherwise go on calling servers whose addresses are being removed.
 */
final class CleanupAction implements AutoCloseable {
    private final Thread command = Thread.currentThread();
    private Runnable end;
    private boolean done;
    private volatile boolean signalled;

    private CleanupAction(Runnable end) {
        this.end = end;
    }

    /** Creates a cleanup for the command on the present thread. The cleanup runs at the latest when the JVM shuts down. */
    static CleanupAction with(Runnable end) {
        CleanupAction cleanup = new CleanupAction(end);
        Runtime.getRuntime().addShutdownHook(new Thread(cleanup::runAfterSignal, "interrupted"));
        return cleanup;
    }

    /** Replaces the cleanup action; has no effect if it ran already. */
    synchronized void replaceAction(Runnable other) {
        end = other;
    }

    /**
     * Runs the cleanup. After a signal this method does not return, so that the command does not report the interruption
     * as a failure before the JVM halts.
     */
    @Override
    public void close() {
        runOnce();
        while (signalled) {
            Thread.interrupted();
            LockSupport.park(this);
        }
    }

    private synchronized void runAfterSignal() {
        if (!done) {
            signalled = true;
            command.interrupt();
            runOnce();
        }
    }

    private synchronized void runOnce() {
        if (!done) {
            done = true;
            end.run();
        }
    }
}
