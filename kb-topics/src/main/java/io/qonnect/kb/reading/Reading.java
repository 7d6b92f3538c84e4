package io.qonnect.kb.reading;

import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.Metric;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A validated record of the topic {@code readings}: values of one metric, each with the period in which it holds. An
 * example is a day of hourly electricity prices from a feed. The values are in the metric's base unit.
 *
 * @param source the name that the producer gives itself
 * @param intervals in order, without overlaps; empty = the source has a problem, or withdraws its values
 * @param measured whether the only interval is a current measurement, which may be an outlier
 * @param problem why the source has no value now; null = it reports no problem
 * @param kind what a carbon intensity counts; null = not stated, or another metric
 */
public record Reading(
        ReadingSubject subject,
        String metric,
        String unit,
        String source,
        List<Interval> intervals,
        boolean measured,
        @Nullable String problem,
        @Nullable CarbonKind kind) {

    /** The largest record of a reading. */
    public static final int MAX_BYTES = 256 * 1024;

    /** The CloudEvents type of the records in the topic {@code readings}. */
    public static final String TYPE = "io.qonnect.reading.v1";

    /** The record header that may state the {@link CarbonKind} instead of the field {@code kind}. Releases that refuse the field ignore the header. */
    public static final String KIND_HEADER = "qonnect-carbon-kind";

    /** A value with the time range in which it is valid; {@code until} is exclusive. */
    public record Interval(Instant from, Instant until, double value) {}

    public Reading {
        intervals = List.copyOf(intervals);
    }

    /**
     * Whether the producer retracts its earlier values of this metric for the subject. A record with
     * {@code withdrawn: true} does so, and is the only kind that has neither values nor a problem.
     */
    public boolean isWithdrawal() {
        return intervals.isEmpty() && problem == null;
    }

    /** Returns this reading with the kind of its {@link #KIND_HEADER}, unless it states one itself or is no carbon intensity. An unknown kind is ignored. */
    public Reading withKindOfHeader(@Nullable String header) {
        return header == null || kind != null || !metric.equals(Metric.CARBON.id())
                ? this
                : new Reading(
                        subject,
                        metric,
                        unit,
                        source,
                        intervals,
                        measured,
                        problem,
                        CarbonKind.byId(header).orElse(null));
    }
}
