package io.qonnect.agent.latency;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalDouble;

/**
 * Combines many round-trip times into one value, which stays the same until the latency really changes. Not thread
 * safe.
 */
public final class SmoothedLatency {
    private static final int SAMPLES = 15;
    private static final int MIN_SAMPLES = 5;

    /**
     * Relative change of the latency at which a new value is reported. Each new value causes every application of the
     * federation to be scored again.
     */
    private static final double MIN_CHANGE = 0.1;

    private final Deque<Double> last = new ArrayDeque<>();
    private OptionalDouble reported = OptionalDouble.empty();

    /** Adds the newest round-trip time in milliseconds; empty = there was no answer. */
    public void add(OptionalDouble millis) {
        last.addLast(millis.orElse(Double.POSITIVE_INFINITY));
        if (last.size() > SAMPLES) {
            last.removeFirst();
        }
    }

    /**
     * Whether so few times are known that the caller should measure again at once. The first value already places
     * components and routes calls, so it must not depend on one slow connection.
     */
    public boolean needsSamples() {
        return last.size() < MIN_SAMPLES;
    }

    /**
     * Returns the median of the last round-trip times in milliseconds, or the previous value if that is still close;
     * empty = most had no answer.
     */
    public OptionalDouble typical() {
        double[] sorted =
                last.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        double median = sorted.length == 0 ? Double.POSITIVE_INFINITY : sorted[sorted.length / 2];
        if (Double.isInfinite(median)) {
            reported = OptionalDouble.empty();
        } else if (reported.isEmpty()
                || Math.abs(median - reported.getAsDouble()) > MIN_CHANGE * reported.getAsDouble()) {
            reported = OptionalDouble.of(median);
        }
        return reported;
    }
}
