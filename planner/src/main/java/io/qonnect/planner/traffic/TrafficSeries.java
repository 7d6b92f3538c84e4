package io.qonnect.planner.traffic;

import io.qonnect.kb.decision.MeasuredTraffic;
import java.time.Duration;
import java.util.TreeMap;

/** The readings of one connection in one direction: the newest value, and the highest of about the last hour. */
final class TrafficSeries {
    private static final long SLOT = Duration.ofMinutes(5).toNanos();
    private static final int SLOTS = 12;

    /** Longer validities are cut, so that no sum of times overflows. */
    private static final long MAX_VALID_SECONDS = Duration.ofDays(366).toSeconds();

    /** The highest value of each five minutes, by the number of that slot. */
    private final TreeMap<Long, Double> highest = new TreeMap<>();

    private MeasuredTraffic newest;
    private long expiresAt;

    /** Starts a series with a first reading, or with what an earlier lead has recorded. */
    TrafficSeries(MeasuredTraffic first, long nanos) {
        newest = first;
        highest.put(Math.floorDiv(nanos, SLOT), first.peak());
        add(first, nanos);
    }

    void add(MeasuredTraffic next, long nanos) {
        // the previous value has held until now
        highest.merge(Math.floorDiv(nanos, SLOT), newest.bytesPerSecond(), Math::max);
        newest = next;
        expiresAt = nanos
                + Duration.ofSeconds(Math.min(next.validSeconds(), MAX_VALID_SECONDS))
                        .toNanos();
    }

    boolean isExpired(long nanos) {
        return nanos >= expiresAt;
    }

    /** Returns the newest value with the peak, and forgets the values that are too old to be a peak. */
    MeasuredTraffic advance(long nanos) {
        highest.headMap(Math.floorDiv(nanos, SLOT) - SLOTS).clear();
        double peak = highest.values().stream().reduce(newest.bytesPerSecond(), Math::max);
        return new MeasuredTraffic(
                newest.component(),
                newest.target(),
                newest.direction(),
                newest.bytesPerSecond(),
                peak,
                newest.validSeconds());
    }

    /** Returns the time at which the series expires, or its peak becomes too old. */
    long changesAt() {
        return highest.entrySet().stream()
                .filter(slot -> slot.getValue() > newest.bytesPerSecond())
                .findFirst()
                .map(slot -> Math.min(expiresAt, (slot.getKey() + SLOTS + 1) * SLOT))
                .orElse(expiresAt);
    }
}
