package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;

/**
 * How a fact that comes from readings has run lately, and how it goes on.
 *
 * @param until end of the time for which the source vouches for a value
 * @param low lowest value of the last minutes
 * @param high highest value of the last minutes
 * @param settled whether the value has stayed long enough to act on; if not, moves are judged by low and high
 * @param outlook where the steps come from
 * @param steps the coming values, in order; the last one is taken to go on
 */
public record Course(
        Instant until,
        double low,
        double high,
        boolean settled,
        Outlook outlook,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Step> steps) {

    /** The origins of coming values. */
    public enum Outlook {
        /** The present value is taken to go on. */
        @JsonEnumDefaultValue
        None,
        /** The source has published them. */
        Calendar,
        /** They are forecast from the same hours of the past week. */
        PastWeek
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
        return new Course(until, low * factor, high * factor, settled, outlook, scaled);
    }
}
