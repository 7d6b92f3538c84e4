package io.qonnect.routes.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches the score sheets that result from one change of a cluster, so that the leader plans the affected applications
 * in one pass, in order of name. The order decides which application gets a cluster's last free capacity. Without
 * batching, that order would depend on the timing of the scoring tasks, and a dry run could not predict the result.
 */
final class ScoreSheetBatcher {
    /**
     * A batch ends when no new scores have arrived for this time. The scoring tasks work off their backlog every 100
     * ms, so a gap of more than two such intervals suggests that they have finished.
     */
    static final Duration QUIET = Duration.ofMillis(250);

    /** A batch ends after this time at the latest, so that a steady flow of score sheets cannot hold up decisions. */
    static final Duration MAX_DURATION = Duration.ofSeconds(1);

    private final List<LeadLoopMessage.CoreInput> buffered = new ArrayList<>();
    private long firstNanos;
    private long lastNanos;

    void add(LeadLoopMessage.CoreInput sheet, long nanos) {
        if (buffered.isEmpty()) {
            firstNanos = nanos;
        }
        lastNanos = nanos;
        buffered.add(sheet);
    }

    /** Returns the time at which the batch ends; Long.MAX_VALUE = no score sheet is held. */
    long dueAt() {
        return buffered.isEmpty()
                ? Long.MAX_VALUE
                : Math.min(lastNanos + QUIET.toNanos(), firstNanos + MAX_DURATION.toNanos());
    }

    /** Removes and returns the score sheets in the order of their arrival; empty = the batch has not ended. */
    List<LeadLoopMessage.CoreInput> takeDue(long nanos) {
        if (nanos < dueAt()) {
            return List.of();
        }
        List<LeadLoopMessage.CoreInput> due = List.copyOf(buffered);
        buffered.clear();
        return due;
    }
}
