package io.qonnect.agent.loop;

import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link AgentTaskExecutor} with real threads: one for the event loop and a few workers. An exception in a
 * task does not end any of these threads. Errors, such as a lack of memory for another thread, are passed to a handler,
 * since it is unknown which work was left undone.
 */
public final class ThreadedAgentTaskExecutor implements AgentTaskExecutor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadedAgentTaskExecutor.class);

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor(this::newLoopThread);
    private final ExecutorService workers;
    private final Map<AppKey, CompletableFuture<Void>> lastTasks = new HashMap<>();
    private final Consumer<Throwable> errors;
    private volatile @Nullable Thread loopThread;

    /**
     * Creates the event loop's thread and the workers. Errors in their tasks are passed to the uncaught exception
     * handler.
     */
    public ThreadedAgentTaskExecutor(int workerCount) {
        this(workerCount, error -> {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
        });
    }

    ThreadedAgentTaskExecutor(int workerCount, Consumer<Throwable> errors) {
        this.errors = errors;
        this.workers = WorkerPools.of(workerCount, "worker");
    }

    private Thread newLoopThread(Runnable task) {
        Thread thread = new Thread(task, "loop");
        thread.setDaemon(true);
        loopThread = thread;
        return thread;
    }

    @Override
    public boolean isInLoop() {
        return Thread.currentThread().equals(loopThread);
    }

    @Override
    public void runInLoop(Runnable task) {
        try {
            loop.execute(logged(task));
        } catch (RejectedExecutionException closed) {
            LOG.debug("a task was dropped because the agent is closing", closed);
        }
    }

    @Override
    public void later(long millis, Runnable task) {
        var _ = loop.schedule(logged(task), millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void work(AppKey application, Runnable task) {
        synchronized (lastTasks) {
            CompletableFuture<Void> tail = lastTasks
                    .getOrDefault(application, CompletableFuture.completedFuture(null))
                    .thenRunAsync(logged(task), workers);
            lastTasks.put(application, tail);
            var _ = tail.whenComplete((done, error) -> ended(application, tail, error));
        }
    }

    /**
     * Cleans up after a worker's task has ended.
     *
     * @param error null, unless no thread could be created for the task; errors of the task itself have been handled
     */
    private void ended(AppKey application, CompletableFuture<Void> tail, @Nullable Throwable error) {
        if (error != null && !(error.getCause() instanceof RejectedExecutionException)) {
            errors.accept(error);
        }
        synchronized (lastTasks) {
            lastTasks.remove(application, tail);
        }
    }

    @Override
    public <T> T read(Supplier<T> query) {
        try {
            return loop.submit(query::get).get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw (CancellationException) new CancellationException("interrupted").initCause(interrupted);
        } catch (ExecutionException failed) {
            throw new IllegalStateException(failed.getCause());
        }
    }

    private Runnable logged(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (CancellationException | RejectedExecutionException closed) {
                LOG.debug("a task was dropped because the agent is closing", closed);
            } catch (RuntimeException bug) {
                LOG.error("a task of the agent failed", bug);
            } catch (Error error) {
                errors.accept(error);
            }
        };
    }

    @Override
    public void close() {
        // cancel the queued read() calls, whose callers would otherwise wait for ever
        loop.shutdownNow().stream().filter(Future.class::isInstance).forEach(task -> ((Future<?>) task).cancel(false));
        workers.shutdownNow();
    }
}
