package io.qonnect.planner.lead;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The time at which this process received an input, and the trace it belongs to.
 *
 * @param nanos monotonic time of this process ({@code System.nanoTime()}); never decreases
 * @param at wall-clock time of this process; for display, and for the age of a move that another process decided
 * @param trace trace context of the record; null = the record has none, or the input is not a record
 */
public record InputArrival(long nanos, Instant at, @Nullable String trace) {
    public static InputArrival untraced(long nanos, Instant at) {
        return new InputArrival(nanos, at, null);
    }
}
