package io.qonnect.qos.reading;

import io.qonnect.kb.cluster.Course.Step;
import io.qonnect.kb.reading.Reading.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The hourly values of the last days, and the forecast that follows from them: the usual value of each hour of the day,
 * plus the present difference from the usual value, which fades.
 */
final class PastWeek {

    private static final int DAYS = 7;
    private static final long HOUR_SECONDS = 3600;

    /** The share of the present difference that is left after each hour. */
    private static final double FADE = 0.9;

    /** The newest value of each hour, by hours since 1970. */
    private final TreeMap<Long, Double> hours;

    PastWeek(Map<Long, Double> hours) {
        this.hours = new TreeMap<>(hours);
    }

    Map<Long, Double> hours() {
        return new TreeMap<>(hours);
    }

    static long hour(Instant time) {
        return time.getEpochSecond() / HOUR_SECONDS;
    }

    static Instant start(long hour) {
        return Instant.ofEpochSecond(hour * HOUR_SECONDS);
    }

    /** Notes a value for the hours of its interval that have begun. */
    void add(Interval interval, Instant now) {
        long oldest = hour(now) - 24 * (DAYS + 1);
        long last = Math.min(hour(now), hour(interval.until().minusMillis(1)));
        for (long hour = Math.max(oldest, hour(interval.from())); hour <= last; hour++) {
            hours.put(hour, interval.value());
        }
        hours.headMap(oldest).clear();
    }

    /** Returns the values of the coming hours; empty = the present hour was not seen on an earlier day. */
    List<Step> forecast(Instant now, double present, Duration horizon) {
        long hour = hour(now);
        double difference = present - usual(hour);
        List<Step> steps = new ArrayList<>();
        for (int ahead = 1; ahead < horizon.toHours() && !Double.isNaN(difference); ahead++) {
            double value = usual(hour + ahead) + difference * Math.pow(FADE, ahead);
            if (!Double.isNaN(value)) {
                steps.add(new Step(start(hour + ahead), new BigDecimal(value, new MathContext(4)).doubleValue()));
            }
        }
        return steps;
    }

    private double usual(long hour) {
        return LongStream.rangeClosed(1, DAYS)
                .mapToObj(days -> hours.get(hour - 24 * days))
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(Double.NaN);
    }
}
