package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a fact that comes from readings has run lately, and how it goes on.
 *
 * @param until end of the time for which the source vouches for a value
 * @param recent the values by which a move is judged: those of the last minute, or more if the value swings
 * @param lately the values by which a limit is judged: those of the last minutes
 * @param unconfirmed a measurement that differs so much that it waits for a second one; null = none
 * @param outlook where the steps come from
 * @param steps the coming values, in order; the last one is taken to go on
 */
public record Course(
        Instant until,
        Range recent,
        Range lately,
        @Nullable Double unconfirmed,
        Outlook outlook,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Step> steps) {

    /** The origins of coming values. */
    public enum Outlook {
        /** The present value is taken to go on. */
        @JsonEnumDefaultValue
        None,
        /** The source has published the coming values. */
        Calendar,
        /** The coming values are forecast from the same hours of the past week. */
        PastWeek
    }

    /** The lowest and the highest of some values. */
    public record Range(double low, double high) {

        public static Range of(double value) {
            return new Range(value, value);
        }

        public Range with(double value) {
            return new Range(Math.min(low, value), Math.max(high, value));
        }

        Range times(double factor) {
            return new Range(low * factor, high * factor);
        }
    }

    /** A value from a time on. */
    public record Step(Instant from, double value) {}

    public Course {
        steps = steps == null ? List.of() : List.copyOf(steps);
    }

    /** Returns the value that is expected at a time, given the present one. */
    public double valueAt(Instant time, double present) {
        double value = present;
        for (Step step : steps) {
            if (step.from().isAfter(time)) {
                break;
            }
            value = step.value();
        }
        return value;
    }

    Course times(double factor) {
        List<Step> scaled = steps.stream()
                .map(step -> new Step(step.from(), step.value() * factor))
                .toList();
        return new Course(
                until,
                recent.times(factor),
                lately.times(factor),
                unconfirmed == null ? null : unconfirmed * factor,
                outlook,
                scaled);
    }
}
