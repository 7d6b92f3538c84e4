package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.qonnect.kb.builder.RecordStyle;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The value of one metric of a cluster, such as its node price, with the value's origin and freshness.
 *
 * @param value a finite number in {@link #unit}; null when Unknown; the last known value when Stale
 * @param unit the base unit of the metric
 * @param state whether the value is reliable
 * @param source {@code declared} by an operator, {@code measured}, a node {@code label}, or the name of a producer to
 *     the topic {@code readings}, such as a price feed
 * @param observedAt when the value was observed; null when declared or unknown
 * @param problem why the given value is invalid; null = there is no problem
 * @param course the recent and expected values; null = the value does not come from the topic {@code readings}
 * @param hidden the value from the topic {@code readings} that this value overrides; null = there is none
 * @param kind what a carbon intensity counts; null = not stated, or another metric
 * @param basis what an estimate was derived from, such as {@code aws m5.xlarge}; null = the value is no estimate
 */
@Value.Builder
@RecordStyle
public record Fact(
        @Nullable Double value,
        String unit,
        FactState state,
        String source,
        @Nullable Instant observedAt,
        @Nullable String problem,
        @Nullable ValueTrend course,
        @Nullable Fact hidden,
        @Nullable CarbonKind kind,
        @Nullable String basis)
        implements WithFact {
    /** The source of a value that QONNECT derived from published figures, not from this cluster. */
    public static final String ESTIMATE = "(estimate)";

    /**
     * The built-in values of {@code source}. Any other value names a producer to the topic {@code readings}, such as a
     * price feed, so producers must not use these names.
     */
    public static final Set<String> OTHER_SOURCES = Set.of("declared", "measured", "label", "none", Fact.ESTIMATE);

    public Fact {
        if (value != null && !Double.isFinite(value)) {
            throw new IllegalArgumentException("value of a fact is " + value + "; it must be finite");
        }
        if (state == FactState.Fresh && value == null) {
            throw new IllegalArgumentException("a Fresh fact needs a value");
        }
    }

    /** Returns a builder in which all other fields are null. */
    public static FactBuilder builder(@Nullable Double value, String unit, FactState state, String source) {
        return new FactBuilder().value(value).unit(unit).state(state).source(source);
    }

    /**
     * Whether the source is a producer to the topic {@code readings}, such as a price feed. The value may still be
     * unknown.
     */
    @JsonIgnore
    public boolean isReading() {
        return !OTHER_SOURCES.contains(source);
    }

    /**
     * Returns a copy with the value that the source scheduled for the given time, or this object if there is none.
     * Prices change at the same moment in all clusters, but the clusters' records are updated one by one. This method
     * lets callers compare all clusters at the same point in time.
     */
    public Fact at(Instant time) {
        if (course == null
                || value == null
                || course.outlook() != ValueTrend.Outlook.Calendar
                || course.steps().isEmpty()
                || course.steps().get(0).from().isAfter(time)) {
            return this;
        }
        double valueAtTime = course.valueAt(time, value);
        List<ValueTrend.Step> later = course.steps().stream()
                .filter(step -> step.from().isAfter(time))
                .toList();
        ValueTrend.Range exact = ValueTrend.Range.of(valueAtTime);
        return new FactBuilder()
                .from(this)
                .value(valueAtTime)
                .course(new ValueTrend(course.until(), exact, exact, null, course.outlook(), later, course.later()))
                .build();
    }

    /**
     * Returns a copy that remembers the value it takes precedence over, such as a feed's price behind a declared price.
     */
    public Fact withOverriddenReading(@Nullable Fact reading) {
        return withHidden(reading);
    }

    /**
     * Returns a copy in the unit {@code to}, with the value and its trend multiplied by {@code factor}, which must be
     * positive.
     */
    public Fact converted(double factor, String to) {
        return new FactBuilder()
                .from(this)
                .value(value == null ? null : value * factor)
                .unit(to)
                .course(course == null ? null : course.times(factor))
                .build();
    }

    public static Fact unknown(String unit, String source, String problem) {
        return Fact.builder(null, unit, FactState.Unknown, source)
                .problem(problem)
                .build();
    }

    /** Whether the value is derived from published figures. Every reading and declaration ranks above such a value. */
    @JsonIgnore
    public boolean isEstimate() {
        return source.equals(ESTIMATE);
    }

    /** Whether the value may be used to compare clusters. A value from the topic {@code readings} may be used even when Stale, so that an outage of its publisher does not change the ranking. */
    @JsonIgnore
    public boolean isUsable() {
        return value != null && (state == FactState.Fresh || course != null);
    }

    /** Returns a value that is derived from published figures about {@code basis}. */
    public static Fact estimate(Metric metric, double value, String basis) {
        return new Fact(value, metric.unit(), FactState.Fresh, ESTIMATE, null, null, null, null, null, basis);
    }

    /** Returns the value that a calendar or a forecast expects at a time; NaN = there is no value. */
    public double expectedAt(Instant time) {
        return value == null ? Double.NaN : course == null ? value : course.valueAt(time, value);
    }

    /** Returns this fact with a value that is not expected to change. */
    public Fact constant(double level) {
        ValueTrend.Range exact = ValueTrend.Range.of(level);
        return withValue(level)
                .withCourse(
                        course == null
                                ? null
                                : new ValueTrend(
                                        course.until(), exact, exact, null, ValueTrend.Outlook.None, List.of(), null));
    }
}
