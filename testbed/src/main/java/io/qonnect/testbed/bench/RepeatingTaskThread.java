package io.qonnect.testbed.bench;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Repeats a task in its own thread until closed. */
public final class RepeatingTaskThread implements AutoCloseable {
    /** The task to repeat. {@code iteration} is the number of the run, counted from 0. */
    public interface Tick {
        void tick(int iteration) throws InterruptedException;
    }

    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;
    private volatile @Nullable RuntimeException failure;

    public RepeatingTaskThread(long everyMillis, Tick tick) {
        thread = new Thread(
                () -> {
                    try {
                        for (int iteration = 0;
                                !closing.await(iteration == 0 ? 0 : everyMillis, TimeUnit.MILLISECONDS);
                                iteration++) {
                            tick.tick(iteration);
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException e) {
                        failure = e;
                    }
                },
                "ticker");
        thread.setDaemon(true);
        thread.start();
    }

    /** Throws the exception of a failed run, if there was one. */
    public void check() {
        RuntimeException problem = failure;
        if (problem != null) {
            throw problem;
        }
    }

    /** Stops the thread; returns when the current run is over. */
    public void stop() {
        closing.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
    }
}
