package io.qonnect.kb.application;

import io.qonnect.kb.reading.ServiceReading;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits on the latency and error rate that a component's users see. A component that keeps exceeding a limit is tried
 * in another cluster.
 *
 * @param limits the highest allowed value of each metric of {@link ServiceReading}, by metric
 * @param windowSeconds for how long a limit must be missed before the component moves
 */
public record ServiceLevel(Map<String, Double> limits, long windowSeconds) {
    /** For each metric, the name of the field that sets its limit in an application document. */
    public static final Map<String, String> FIELDS =
            Map.of(ServiceReading.LATENCY, "latencyP95", ServiceReading.ERRORS, "errorRate");

    private static final MathContext SHOWN = new MathContext(4);

    public ServiceLevel {
        limits = Collections.unmodifiableMap(new TreeMap<>(limits));
    }

    /** Returns a value as a document writes it, without rounding: {@code 200 ms}, {@code 1 %}. */
    public static String formatExact(String metric, double value) {
        return text(metric, BigDecimal.valueOf(value));
    }

    /** Returns a value with its name, for sentences: {@code a p95 latency of 200 ms}. */
    public static String formatWithName(String metric, double value) {
        return (metric.equals(ServiceReading.ERRORS) ? "an error rate of " : "a p95 latency of ")
                + formatRounded(metric, value);
    }

    /** Returns a value with at most four digits. */
    public static String formatRounded(String metric, double value) {
        return text(metric, BigDecimal.valueOf(value).round(SHOWN));
    }

    private static String text(String metric, BigDecimal value) {
        return metric.equals(ServiceReading.ERRORS)
                ? value.movePointRight(2).stripTrailingZeros().toPlainString() + " %"
                : value.stripTrailingZeros().toPlainString() + " ms";
    }

    /** Returns {@code windowSeconds} as a document writes it: {@code 5m}, {@code 90s}. */
    public String window() {
        return windowSeconds % 60 == 0 ? windowSeconds / 60 + "m" : windowSeconds + "s";
    }
}
