package io.qonnect.testbed.process;

import io.qonnect.testbed.ManagedProcess;
import java.nio.file.Path;

/**
 * Base class of testbed servers that run as one child process. Subclasses define how to wait for readiness after a
 * restart.
 */
public abstract class ManagedChildProcess implements ManagedProcess {
    private final ChildProcess proc;

    protected ManagedChildProcess(ChildProcess proc) {
        this.proc = proc;
    }

    public final ChildProcess proc() {
        return proc;
    }

    @Override
    public final String name() {
        return proc.name();
    }

    @Override
    public final long pid() {
        return proc.pid();
    }

    @Override
    public final boolean alive() {
        return proc.alive();
    }

    @Override
    public final Path log() {
        return proc.log();
    }

    @Override
    public final void terminate() {
        proc.terminate();
    }

    @Override
    public final void kill() {
        proc.kill();
    }

    @Override
    public final void pause() {
        proc.pause();
    }

    @Override
    public final void resume() {
        proc.resume();
    }

    @Override
    public final void close() {
        proc.close();
    }
}
