package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent and expected values of a cluster metric that changes over time, such as an electricity price from a feed.
 *
 * @param until end of the time for which the source declares a value valid
 * @param recent the range used to evaluate a move: the values of the last minute, or of a longer time if the value
 *     fluctuates
 * @param lately the range used to check a constraint: the values of the last few minutes
 * @param unconfirmed an outlier that counts only once a second measurement confirms it; null = none
 * @param outlook where the future values come from
 * @param steps the future values, in order; the last value is assumed to continue
 * @param later what is expected after the steps, for Jobs with a distant deadline; null = nothing
 */
public record ValueTrend(
        Instant until,
        Range recent,
        Range lately,
        @Nullable Double unconfirmed,
        Outlook outlook,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Step> steps,
        @Nullable Hours later) {

    /** The origins of future values. */
    public enum Outlook {
        /** The present value is assumed to continue. */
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

    /** A value that applies from the given time on. */
    public record Step(Instant from, double value) {}

    /** The means of consecutive hours. */
    public record Hours(Instant from, List<Double> values) {
        public Hours {
            values = List.copyOf(values);
            if (values.isEmpty()) {
                throw new IllegalArgumentException("the later hours of a trend have no value");
            }
        }

        public Stream<Instant> starts() {
            return IntStream.range(0, values.size()).mapToObj(hour -> from.plus(Duration.ofHours(hour)));
        }
    }

    public ValueTrend {
        steps = steps == null ? List.of() : List.copyOf(steps);
    }

    /** Returns the value that is expected at a time, given the present one. */
    public double valueAt(Instant time, double present) {
        if (later != null && !time.isBefore(later.from)) {
            return later.values.get((int) Math.min(
                    later.values.size() - 1L, Duration.between(later.from, time).toHours()));
        }
        double value = present;
        for (Step step : steps) {
            if (step.from().isAfter(time)) {
                break;
            }
            value = step.value();
        }
        return value;
    }

    /** Returns the times at which the value is expected to change, in order. */
    public Stream<Instant> changes() {
        return Stream.concat(
                steps.stream().map(Step::from), Stream.ofNullable(later).flatMap(Hours::starts));
    }

    ValueTrend times(double factor) {
        List<Step> scaled = steps.stream()
                .map(step -> new Step(step.from(), step.value() * factor))
                .toList();
        return new ValueTrend(
                until,
                recent.times(factor),
                lately.times(factor),
                unconfirmed == null ? null : unconfirmed * factor,
                outlook,
                scaled,
                later == null
                        ? null
                        : new Hours(
                                later.from(),
                                later.values().stream()
                                        .map(value -> value * factor)
                                        .toList()));
    }
}
