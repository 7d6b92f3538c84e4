package io.qonnect.streams.kafka;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides how long a stream thread waits for records. Kafka Streams runs timers only between polls, so polls must be
 * short while a task has work left for its timer. When idle, polls are long, since every iteration of the thread's loop
 * costs CPU time.
 */
public final class PollTimeoutPolicy {
    /** Number of {@link #tick()} intervals for which polls stay short after a call of {@link #markWorkPending}. */
    private static final int TICKS = 10;

    private final Duration tick;
    private final LongSupplier nanos;
    private volatile long shortUntil;

    /**
     * Creates an instance that uses long polls until work is reported.
     *
     * @param nanos a monotonic clock
     */
    public PollTimeoutPolicy(Duration tick, LongSupplier nanos) {
        this.tick = tick;
        this.nanos = nanos;
        this.shortUntil = nanos.getAsLong();
    }

    /** Returns the interval of the timers that process pending work. */
    public Duration tick() {
        return tick;
    }

    /** Shortens the next polls to {@link #tick()}, so that the timer of a task with unfinished work runs on time. */
    public void markWorkPending() {
        shortUntil = nanos.getAsLong() + TICKS * tick.toNanos();
    }

    /**
     * Returns the timeout of the next poll. The result is never longer than the timeout that Kafka Streams requested.
     */
    Duration limit(Duration timeout) {
        return shortUntil - nanos.getAsLong() > 0 && tick.compareTo(timeout) < 0 ? tick : timeout;
    }
}
