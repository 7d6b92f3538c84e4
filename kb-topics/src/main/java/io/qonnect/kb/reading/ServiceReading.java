package io.qonnect.kb.reading;

import io.qonnect.kb.name.ComponentKey;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code service-levels}: the latency or error rate that a component's users saw, or the traffic of one of its calls, as forwarded to
 * the lead.
 *
 * @param cluster where it was measured; null = wherever the component runs
 * @param metric {@link #LATENCY}, {@link #ERRORS} or a {@link TrafficMetric}
 * @param value milliseconds, or a ratio from 0 to 1; the best value since the last record. For traffic, the newest value in bytes per second
 * @param validSeconds for how long the value is valid
 * @param source name of the source
 */
public record ServiceReading(
        ComponentKey component,
        @Nullable String cluster,
        String metric,
        double value,
        long validSeconds,
        String source) {

    public static final String LATENCY = "service.latency.p95";
    public static final String ERRORS = "service.errors";
}
