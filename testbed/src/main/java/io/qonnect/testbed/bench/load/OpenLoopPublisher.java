package io.qonnect.testbed.bench.load;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the applications of a workload at a steady rate. Due times do not depend on the progress of earlier
 * applications.
 */
public final class OpenLoopPublisher implements AutoCloseable {
    /** Receives the due time of an application as {@link System#nanoTime()}. */
    public interface DueTimeListener {
        void due(int i, long nanos);
    }

    private final SpecSender specs;
    private final SpecSealer sealer;
    private final Workload workload;
    private final DueTimeListener due;
    private final AtomicInteger failures = new AtomicInteger();

    public OpenLoopPublisher(String bootstrap, Workload workload, DueTimeListener due) {
        this.sealer = new SpecSealer(bootstrap);
        this.specs = new SpecSender(bootstrap);
        this.workload = workload;
        this.due = due;
    }

    /**
     * Publishes a number of applications.
     *
     * @param rate applications per second; infinite to send all at once
     */
    public void publish(int first, int count, double rate) throws InterruptedException {
        publishWhile(first, i -> i < first + count, rate);
    }

    /**
     * Publishes applications while the condition holds; returns the index that follows the last published application.
     */
    public int publishWhile(int first, IntPredicate shouldContinue, double rate) throws InterruptedException {
        long period = (long) (1e9 / rate);
        long start = System.nanoTime() + period;
        int i = first;
        for (; shouldContinue.test(i); i++) {
            byte[] value = workload.spec(i);
            long at = start + (i - first) * period;
            while (System.nanoTime() - at < 0) {
                LockSupport.parkNanos(at - System.nanoTime());
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            due.due(i, at);
            // sealing is part of publishing, so it comes after the due time
            send(i, sealer.seal(workload.key(i), value));
        }
        specs.flush();
        return i;
    }

    /** Deletes a number of applications at once. */
    public void delete(int first, int count) {
        for (int i = first; i < first + count; i++) {
            send(i, null);
        }
        specs.flush();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the future can be ignored, because the callback receives the result
    private void send(int i, byte @Nullable [] value) {
        specs.send(workload.key(i), value, (metadata, problem) -> {
            if (problem != null) {
                failures.incrementAndGet();
            }
        });
    }

    /** Returns the number of records that the broker did not accept. */
    public int failures() {
        return failures.get();
    }

    @Override
    public void close() {
        specs.close();
    }
}
