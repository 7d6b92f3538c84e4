package io.qonnect.testbed.simulation.truth;

import java.util.List;
import java.util.Locale;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A value that changes in steps of equal length. Times are seconds since the start of the run, and the last step lasts for ever.
 */
public record StepCurve(long stepSeconds, List<Double> values) {
    public static StepCurve constant(double value) {
        return new StepCurve(Long.MAX_VALUE, List.of(value));
    }

    /** Returns a curve that covers {@code seconds}, with the value of each step drawn from the step's start. */
    static StepCurve of(long seconds, long stepSeconds, LongToDoubleFunction valueAt) {
        return new StepCurve(
                stepSeconds,
                LongStream.rangeClosed(0, seconds / stepSeconds)
                        .mapToObj(step -> valueAt.applyAsDouble(step * stepSeconds))
                        .toList());
    }

    public double at(long second) {
        return values.get((int) Math.min(values.size() - 1, Math.max(0, second) / stepSeconds));
    }

    @Override
    public String toString() {
        String first = values.stream()
                .limit(10)
                .map(value -> String.format(Locale.ROOT, "%.3g", value))
                .collect(Collectors.joining(" "));
        return values.size() == 1
                ? first
                : "(" + first + (values.size() > 10 ? " ..." : "") + ") every " + stepSeconds + " s";
    }
}
