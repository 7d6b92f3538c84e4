package io.qonnect.kb.cluster;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One value known of a cluster.
 *
 * @param value in {@link #unit}; null when Unknown; the last known value when Stale; finite
 * @param unit the base unit of its metric
 * @param state whether it can be counted on
 * @param source {@code declared}, {@code measured}, {@code label}, or the name of the source of a reading
 * @param observedAt when it was observed; null when declared or unknown
 * @param problem what is wrong with what was said; null when nothing is
 * @param course null = the value does not come from readings
 * @param hidden the reading that this declared value wins over; null = there is none
 */
public record Fact(
        @Nullable Double value,
        String unit,
        FactState state,
        String source,
        @Nullable Instant observedAt,
        @Nullable String problem,
        @Nullable Course course,
        @Nullable Fact hidden) {
    public Fact {
        if (value != null && !Double.isFinite(value)) {
            throw new IllegalArgumentException("value of a fact is " + value + "; it must be finite");
        }
        if (state == FactState.Fresh && value == null) {
            throw new IllegalArgumentException("a Fresh fact needs a value");
        }
    }

    /** Creates a fact that has nothing to do with readings. */
    public Fact(
            @Nullable Double value,
            String unit,
            FactState state,
            String source,
            @Nullable Instant observedAt,
            @Nullable String problem) {
        this(value, unit, state, source, observedAt, problem, null, null);
    }

    /** Returns this declared fact with the reading that it wins over. */
    public Fact hiding(Fact reading) {
        return new Fact(value, unit, state, source, observedAt, problem, course, reading);
    }

    /** Returns the fact in another unit. The factor is above 0. */
    public Fact converted(double factor, String to) {
        return new Fact(
                value == null ? null : value * factor,
                to,
                state,
                source,
                observedAt,
                problem,
                course == null ? null : course.times(factor),
                hidden);
    }

    public static Fact unknown(String unit, String source, String problem) {
        return new Fact(null, unit, FactState.Unknown, source, null, problem);
    }
}
