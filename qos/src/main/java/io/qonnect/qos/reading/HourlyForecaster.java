package io.qonnect.qos.reading;

import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.cluster.ValueTrend.Step;
import io.qonnect.kb.reading.Reading.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the hourly values of the last days, and derives a forecast from them. The forecast is the average for each
 * hour of the day, plus the current deviation from that average. The deviation decays over time.
 */
final class HourlyForecaster {

    private static final int DAYS = 7;
    private static final long HOUR_SECONDS = 3600;

    /**
     * Rate at which the forecast returns to the usual value for the time of day. A value that is 10 above its usual
     * level now is forecast to be 9 above it in an hour.
     */
    private static final double HOURLY_DECAY = 0.9;

    /** The newest value of each hour, keyed by hours since the Unix epoch. */
    private final TreeMap<Long, Double> hours;

    HourlyForecaster(Map<Long, Double> hours) {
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

    /** Records the interval's value for each hour of the interval that has already begun. */
    void add(Interval interval, Instant now) {
        long oldest = hour(now) - 24 * (DAYS + 1);
        long last = Math.min(hour(now), hour(interval.until().minusMillis(1)));
        for (long hour = Math.max(oldest, hour(interval.from())); hour <= last; hour++) {
            hours.put(hour, interval.value());
        }
        hours.headMap(oldest).clear();
    }

    /** Returns the forecast for the coming hours; empty = no earlier day has a value for the current hour. */
    List<Step> forecast(Instant now, double present, Duration horizon) {
        long hour = hour(now);
        double difference = present - averageAt(hour);
        List<Step> steps = new ArrayList<>();
        for (int ahead = 1; ahead < horizon.toHours() && !Double.isNaN(difference); ahead++) {
            double value = expected(hour, ahead, difference);
            if (!Double.isNaN(value)) {
                steps.add(new Step(start(hour + ahead), CalendarAverager.rounded(value)));
            }
        }
        return steps;
    }

    /** Returns the forecast for the day that follows the horizon; null = earlier days lack those hours. Further days would only repeat it. */
    ValueTrend.@Nullable Hours dayAfter(Instant now, double present, Duration horizon) {
        long hour = hour(now);
        double difference = present - averageAt(hour);
        int first = (int) horizon.toHours();
        List<Double> values = IntStream.range(first, first + 24)
                .mapToDouble(ahead -> expected(hour, ahead, difference))
                .takeWhile(Double::isFinite)
                .mapToObj(CalendarAverager::rounded)
                .toList();
        return values.isEmpty() ? null : new ValueTrend.Hours(start(hour + first), values);
    }

    private double expected(long hour, int ahead, double difference) {
        return averageAt(hour + ahead) + difference * Math.pow(HOURLY_DECAY, ahead);
    }

    private double averageAt(long hour) {
        return LongStream.rangeClosed(1, DAYS)
                .mapToObj(days -> hours.get(hour - 24 * days))
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(Double.NaN);
    }
}
