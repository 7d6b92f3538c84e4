package io.qonnect.qos.reading;

import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.reading.Reading.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Condenses the distant part of a calendar into hourly means, so that a week adds little to a cluster's profile. */
final class CalendarAverager {
    private static final Duration REACH = Duration.ofDays(7);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final MathContext DIGITS = new MathContext(4);

    private CalendarAverager() {}

    /** Returns the means from the first interval that begins after a time; null = none is within reach. A value holds until the next one. */
    static ValueTrend.@Nullable Hours after(NavigableMap<Instant, Interval> calendar, Instant time, Instant now) {
        Instant first = calendar.higherKey(time);
        if (first == null) {
            return null;
        }
        Instant end = Collections.min(List.of(
                now.truncatedTo(ChronoUnit.HOURS).plus(REACH),
                calendar.lastEntry().getValue().until()));
        List<Double> means = Stream.iterate(first, end::isAfter, hour -> hour.plus(HOUR))
                .map(hour -> rounded(mean(calendar, hour)))
                .toList();
        return means.isEmpty() ? null : new ValueTrend.Hours(first, means);
    }

    private static double mean(NavigableMap<Instant, Interval> calendar, Instant hour) {
        double sum = 0;
        for (Instant until = hour.plus(HOUR); until.isAfter(hour); ) {
            Interval interval =
                    Objects.requireNonNull(calendar.lowerEntry(until)).getValue();
            Instant from = interval.from().isAfter(hour) ? interval.from() : hour;
            sum += interval.value() * ((double) Duration.between(from, until).toMillis() / HOUR.toMillis());
            until = from;
        }
        return sum;
    }

    static double rounded(double value) {
        return new BigDecimal(value, DIGITS).doubleValue();
    }
}
