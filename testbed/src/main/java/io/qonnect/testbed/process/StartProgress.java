package io.qonnect.testbed.process;

import java.time.Duration;

/**
 * Says when to stop waiting for a process that is starting. On a busy machine a start takes many times as long as
 * usual, so the time limit begins anew whenever the process has done a good deal of work. A process that only retries
 * or hangs uses too little processor time for that.
 */
final class StartProgress {
    private static final Duration WORK = Duration.ofSeconds(2);

    /** How many time limits a start may take at most, so that waiting for a process in a busy loop ends too. */
    private static final int MAX_LIMITS = 10;

    private final Duration limit;
    private Duration progressAt = Duration.ZERO;
    private Duration processorTimeAtProgress = Duration.ZERO;

    StartProgress(Duration limit) {
        this.limit = limit;
    }

    /** Notes how much processor time the process has used after the given time of waiting. */
    void observe(Duration waited, Duration processorTime) {
        if (processorTime.minus(processorTimeAtProgress).compareTo(WORK) >= 0) {
            progressAt = waited;
            processorTimeAtProgress = processorTime;
        }
    }

    boolean isStuck(Duration waited) {
        return waited.minus(progressAt).compareTo(limit) > 0 || waited.compareTo(limit.multipliedBy(MAX_LIMITS)) > 0;
    }
}
