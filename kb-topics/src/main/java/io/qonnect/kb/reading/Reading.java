package io.qonnect.kb.reading;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Values of a metric that an external source published to the topic {@code readings}, after validation by
 * {@link ReadingParser}, in the base unit of its metric.
 *
 * @param source the name that the producer gives itself
 * @param intervals in order, without overlaps; empty = the source has a problem, or withdraws its values
 * @param measured whether the only interval is a current measurement, which may be an outlier
 * @param problem why the source has no value now; null = it reports no problem
 */
public record Reading(
        ReadingSubject subject,
        String metric,
        String unit,
        String source,
        List<Interval> intervals,
        boolean measured,
        @Nullable String problem) {

    /** The CloudEvents type of readings. */
    public static final String TYPE = "io.qonnect.reading.v1";

    /** A value with the time range in which it is valid; {@code until} is exclusive. */
    public record Interval(Instant from, Instant until, double value) {}

    public Reading {
        intervals = List.copyOf(intervals);
    }

    /** Whether the source withdraws all its values for this subject and metric. */
    public boolean isWithdrawal() {
        return intervals.isEmpty() && problem == null;
    }
}
