package io.qonnect.client.analysis.path;

import io.qonnect.qos.reading.ReadingSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The times at which curves are sampled. Their number is bounded, whatever the period.
 *
 * @param times Unix times in seconds, in order. The present is among them, and the last is the end of the period
 */
public record TimeGrid(List<Long> times) {

    private static final List<Duration> STEPS = List.of(
            Duration.ofSeconds(30),
            Duration.ofMinutes(1),
            Duration.ofMinutes(5),
            Duration.ofMinutes(15),
            Duration.ofHours(1),
            Duration.ofHours(6),
            Duration.ofDays(1));

    public TimeGrid {
        times = List.copyOf(times);
    }

    /** Returns a grid from {@code since} into the future, which takes half as long as the past and ends where Score's look-ahead does. The step is the finest that gives at most {@code maxSteps} steps. */
    public static TimeGrid of(Instant since, Instant now, int maxSteps) {
        return of(since, now, now, maxSteps);
    }

    /** Returns a grid that reaches at least until {@code end}. */
    static TimeGrid of(Instant since, Instant now, Instant end, int maxSteps) {
        long first = since.getEpochSecond();
        long present = now.getEpochSecond();
        long last = Math.max(
                end.getEpochSecond(), present + Math.min((present - first) / 2, ReadingSeries.HORIZON.toSeconds()));
        long step = STEPS.stream()
                .map(Duration::toSeconds)
                .filter(seconds -> (last - first) / seconds <= maxSteps)
                .findFirst()
                .orElse(last - first);
        SortedSet<Long> times = new TreeSet<>(List.of(first, present, last));
        for (long time = first - Math.floorMod(first, step) + step; time < last; time += step) {
            times.add(time);
        }
        return new TimeGrid(List.copyOf(times));
    }

    long first() {
        return times.get(0);
    }

    long last() {
        return times.getLast();
    }
}
