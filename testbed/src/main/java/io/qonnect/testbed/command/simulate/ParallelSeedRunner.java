package io.qonnect.testbed.command.simulate;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * Runs the simulation for many seeds in parallel. Each thread takes the next seed when it has finished its previous
 * one. Outcomes are passed to the observer and are not stored here.
 */
final class ParallelSeedRunner<T> {
    /** Receives the outcomes, one at a time, in the order in which the runs end. */
    interface Observer<T> {
        /** Called when a run has ended. Returns true to go on with the next seed, or false to start no further runs. */
        boolean ended(T outcome);
    }

    private final LongFunction<T> run;
    private final Observer<T> observer;
    private final AtomicLong next;
    private final long last;
    private final AtomicBoolean stopped = new AtomicBoolean();

    /**
     * Creates a runner for a range of seeds.
     *
     * @param from first seed
     * @param to last seed
     * @param run runs one seed; must be thread safe
     */
    ParallelSeedRunner(long from, long to, LongFunction<T> run, Observer<T> observer) {
        this.next = new AtomicLong(from);
        this.last = to;
        this.run = run;
        this.observer = observer;
    }

    /** Runs all seeds; returns when the last run has ended. */
    void run(int threads) throws InterruptedException {
        ExecutorService workers = Executors.newFixedThreadPool(threads, task -> {
            Thread thread = new Thread(task, "simulation");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                all.add(workers.submit(this::work));
            }
            for (Future<?> one : all) {
                one.get();
            }
        } catch (ExecutionException failed) {
            stopped.set(true);
            throw new IllegalStateException("a run ended without an outcome", failed.getCause());
        } finally {
            workers.shutdownNow();
        }
    }

    private void work() {
        for (long seed = next.getAndIncrement(); seed <= last && !stopped.get(); seed = next.getAndIncrement()) {
            T outcome = run.apply(seed);
            synchronized (observer) {
                if (!observer.ended(outcome)) {
                    stopped.set(true);
                }
            }
        }
    }
}
