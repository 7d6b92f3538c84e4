package io.qonnect.kb.reading;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record of {@code readings} as {@link ReadingReader} has checked it, in the base unit of its metric.
 *
 * @param source the name that the producer gives itself
 * @param intervals in order, without overlaps; empty = the source has a problem, or withdraws its values
 * @param measured whether the only interval is a measurement of the present, which may be an outlier
 * @param problem why the source has no value now; null = it says none
 */
public record Reading(
        Subject subject,
        String metric,
        String unit,
        String source,
        List<Interval> intervals,
        boolean measured,
        @Nullable String problem) {

    /** The CloudEvents type of readings. */
    public static final String TYPE = "io.qonnect.reading.v1";

    /** A value that holds from one time until just before another. */
    public record Interval(Instant from, Instant until, double value) {}

    public Reading {
        intervals = List.copyOf(intervals);
    }

    /** Whether the source takes back all that it has said of this subject and metric. */
    public boolean isWithdrawal() {
        return intervals.isEmpty() && problem == null;
    }
}
