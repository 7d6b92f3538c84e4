package io.qonnect.testbed;

import java.nio.file.Path;

/**
 * A process of the testbed that tests and demonstrations can kill, pause and restart. All methods may be called from
 * any thread.
 */
public interface ManagedProcess extends AutoCloseable {
    /** Returns the name, unique in its federation, for example {@code lead-1}. */
    String name();

    /** Returns the process id of the current run, or of the last one. */
    long pid();

    boolean alive();

    /** Returns the file to which standard output and error of every run are appended. */
    Path log();

    /** Sends SIGTERM and waits until the process has ended. */
    void terminate();

    /** Sends SIGKILL and waits until the process has exited. Does nothing if it has already exited. */
    void kill();

    /** Suspends the process (SIGSTOP), as a long pause of its JVM or machine would, and waits until it has stopped. */
    void pause();

    /** Resumes a suspended process (SIGCONT). */
    void resume();

    /**
     * Kills the process if it still runs and starts it with the same command, ports and data; returns when it is ready.
     */
    void restart();

    /** Kills the process and releases its resources. */
    @Override
    void close();
}
