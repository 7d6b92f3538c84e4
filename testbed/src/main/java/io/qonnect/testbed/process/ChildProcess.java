package io.qonnect.testbed.process;

import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.TestbedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A started operating system process. {@link #restart()} runs the same command again. */
public final class ChildProcess implements ManagedProcess {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ChildProcessSpec spec;
    private volatile Process process;

    private ChildProcess(ChildProcessSpec spec) {
        this.spec = spec;
        this.process = ChildProcessLauncher.start(spec);
    }

    public static ChildProcess start(ChildProcessSpec spec) {
        return new ChildProcess(spec);
    }

    public ChildProcessSpec spec() {
        return spec;
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public boolean alive() {
        return process.isAlive();
    }

    /** Returns the processor time that the current run has used; zero if the system does not tell. */
    Duration processorTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the exit code of the last run, 128 + n if signal n ended it. The process must have ended. */
    public int exitCode() {
        return process.exitValue();
    }

    @Override
    public Path log() {
        return spec.log();
    }

    @Override
    public void terminate() {
        process.destroy();
        if (!waitExit(TIMEOUT)) {
            throw new TestbedException(name() + " (process " + pid() + ") did not end within " + TIMEOUT.toSeconds()
                    + " s of SIGTERM; its log is " + log());
        }
    }

    @Override
    public void kill() {
        process.destroyForcibly();
        if (!waitExit(TIMEOUT)) {
            throw new TestbedException(name() + " (process " + pid() + ") survived SIGKILL");
        }
    }

    @Override
    public void pause() {
        ProcessPauser.pause(runningPid());
    }

    @Override
    public void resume() {
        UnixSignalSender.send("CONT", runningPid());
    }

    /** Returns the id for a signal. Fails for an ended process, whose id may belong to another by now. */
    private long runningPid() {
        if (!alive()) {
            throw new TestbedException(
                    "the signal was not sent, because " + name() + " has ended; its log is " + log());
        }
        return pid();
    }

    @Override
    public synchronized void restart() {
        kill();
        process = ChildProcessLauncher.start(spec);
    }

    /** Waits until the current run has ended; returns false on timeout. */
    public boolean waitExit(Duration timeout) {
        try {
            // Process.onExit() would wait for another process that has since got the same id
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while waiting for the end of " + name(), interrupted);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
