package io.qonnect.agent.loop;

import io.qonnect.kb.name.AppKey;
import java.util.function.Supplier;

/**
 * Threads used by the agent's event loop. Simulation tests implement this interface without threads and run all tasks
 * in sequence.
 */
public interface AgentTaskExecutor {
    /** Runs a task in the event loop's thread as soon as possible. */
    void runInLoop(Runnable task);

    /** Runs a task in the event loop's thread after a delay. */
    void later(long millis, Runnable task);

    /** Runs a task in a worker, after all earlier tasks of the same application. */
    void work(AppKey application, Runnable task);

    /** Evaluates a supplier in the event loop's thread and returns its result. Called by workers. */
    <T> T read(Supplier<T> query);

    /** Returns whether the caller runs in the event loop's thread. */
    boolean isInLoop();
}
