package io.qonnect.planner.servicelevel;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A sliding time window over the measurements of one metric of a component, such as its response time. They are judged
 * against the metric's limit only once they span the whole window without a gap. A single measurement never spans a
 * window, so it cannot cause a move.
 */
public final class ReadingWindow {
    /**
     * Maximum time for which Kafka Streams holds a measurement back. It is added to each measurement's validity, so
     * that the delay does not look like a gap.
     */
    private static final long DELAY_SECONDS = 5;

    private static final long NANOS = 1_000_000_000L;

    private final double limit;
    private final long windowSeconds;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private int aboveLimit;
    private long validUntil;

    private record Sample(long nanos, double value) {}

    /** The result of comparing the readings with the limit. */
    public enum Verdict {
        /** The readings do not span a whole window. */
        Incomplete,
        /** All readings of a whole window are within the limit. */
        Met,
        /** Some readings of a whole window exceed the limit. */
        Mixed,
        /** All readings of a whole window exceed the limit. */
        Missed
    }

    ReadingWindow(double limit, long windowSeconds) {
        this.limit = limit;
        this.windowSeconds = windowSeconds;
    }

    /**
     * Adds a measurement, and returns whether the {@link Verdict} changed. The window starts anew if the previous
     * measurement has expired.
     */
    boolean add(double value, long validSeconds, long nanos) {
        Verdict before = verdict(nanos);
        if (!isCurrent(nanos)) {
            samples.clear();
            aboveLimit = 0;
        }
        samples.add(new Sample(nanos, value));
        aboveLimit += value > limit ? 1 : 0;
        validUntil = nanos + (Math.min(validSeconds, windowSeconds - DELAY_SECONDS) + DELAY_SECONDS) * NANOS;
        dropBefore(nanos - windowSeconds * NANOS);
        return verdict(nanos) != before;
    }

    /** Drops old readings, but keeps the one that was current at the start of the window. */
    private void dropBefore(long start) {
        Sample first = samples.remove();
        while (!samples.isEmpty() && samples.element().nanos() <= start) {
            aboveLimit -= first.value() > limit ? 1 : 0;
            first = samples.remove();
        }
        samples.addFirst(first);
    }

    /** Whether the newest reading is still valid. */
    boolean isCurrent(long nanos) {
        return !samples.isEmpty() && nanos <= validUntil;
    }

    Verdict verdict(long nanos) {
        if (!isCurrent(nanos) || samples.getLast().nanos() - samples.getFirst().nanos() < windowSeconds * NANOS) {
            return Verdict.Incomplete;
        }
        return aboveLimit == 0 ? Verdict.Met : aboveLimit == samples.size() ? Verdict.Missed : Verdict.Mixed;
    }

    /** Returns the median of the readings, which ignores single outliers. */
    double median() {
        return samples.stream().mapToDouble(Sample::value).sorted().toArray()[samples.size() / 2];
    }
}
