package io.qonnect.routes.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches the score sheets that result from one change of a cluster, so that the lead plans the affected applications
 * in one pass, in order of name. The order decides which application gets a cluster's last free capacity. Without
 * batching, that order would depend on the timing of Score's tasks, and a dry run could not predict the result.
 */
final class SheetBatcher {
    /** A batch ends when no sheet has arrived for this time, which covers two ticks of Score's timers. */
    static final Duration QUIET = Duration.ofMillis(250);

    /** A batch ends after this time at the latest, so that a steady flow of sheets cannot hold up decisions. */
    static final Duration LONGEST = Duration.ofSeconds(1);

    private final List<LoopInput.Given> held = new ArrayList<>();
    private long firstNanos;
    private long lastNanos;

    void add(LoopInput.Given sheet, long nanos) {
        if (held.isEmpty()) {
            firstNanos = nanos;
        }
        lastNanos = nanos;
        held.add(sheet);
    }

    /** Returns the time at which the batch ends; Long.MAX_VALUE = no sheet is held. */
    long dueAt() {
        return held.isEmpty() ? Long.MAX_VALUE : Math.min(lastNanos + QUIET.toNanos(), firstNanos + LONGEST.toNanos());
    }

    /** Removes and returns the sheets in the order of their arrival; empty = the batch has not ended. */
    List<LoopInput.Given> takeDue(long nanos) {
        if (nanos < dueAt()) {
            return List.of();
        }
        List<LoopInput.Given> due = List.copyOf(held);
        held.clear();
        return due;
    }
}
