package io.qonnect.planner.leadership;

import java.time.Duration;

/**
 * Timeouts of a term, in nanoseconds.
 *
 * @param logSilence the term ends when an append or a request for the log's end is unanswered for this long
 * @param barrierEvery interval at which the leader appends a marker record (barrier) to the decision log
 */
public record TermTimeouts(long logSilence, long barrierEvery) {
    public static TermTimeouts of(Duration logSilence, Duration barrierEvery) {
        return new TermTimeouts(logSilence.toNanos(), barrierEvery.toNanos());
    }
}
