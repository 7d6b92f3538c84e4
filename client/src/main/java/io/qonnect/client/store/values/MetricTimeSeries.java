package io.qonnect.client.store.values;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The past values of one metric. A value holds until the next one. Not thread safe. */
final class MetricTimeSeries {
    private static final long DETAILED_SECONDS = Duration.ofHours(1).toSeconds();
    private static final long FINE_STEP_SECONDS = 5;
    private static final long COARSE_STEP_SECONDS = Duration.ofMinutes(15).toSeconds();

    private final String unit;

    /** The metric's values, keyed by the Unix time in seconds from which each holds. */
    private final NavigableMap<Long, Double> points = new TreeMap<>();

    MetricTimeSeries(String unit) {
        this.unit = unit;
    }

    String unit() {
        return unit;
    }

    NavigableMap<Long, Double> points() {
        return Collections.unmodifiableNavigableMap(points);
    }

    /**
     * Adds a value. Values outside the last hour are stored at a coarse resolution, which bounds the size of the
     * series.
     */
    void add(Instant time, double value, Instant now) {
        long second = time.getEpochSecond();
        long age = now.getEpochSecond() - second;
        long step = age >= 0 && age < DETAILED_SECONDS ? FINE_STEP_SECONDS : COARSE_STEP_SECONDS;
        long slot = second - Math.floorMod(second, step);
        Map.Entry<Long, Double> before = points.floorEntry(slot);
        if (before == null || before.getValue() != value) {
            points.put(slot, value);
        }
    }

    /**
     * Downsamples the points that are older than an hour, and drops the points before {@code before}. The value that
     * was in effect at {@code before} is kept.
     */
    void trim(Instant before, Instant now) {
        Map<Long, Double> all = new TreeMap<>(points);
        points.clear();
        all.forEach(
                (second, value) -> add(Instant.ofEpochSecond(Math.max(second, before.getEpochSecond())), value, now));
    }
}
