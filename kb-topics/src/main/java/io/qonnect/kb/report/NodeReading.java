package io.qonnect.kb.report;

import java.time.Instant;

/**
 * A metric value as read from a node, not validated.
 *
 * @param value the raw text; if it is invalid or empty, the metric is Unknown
 * @param unit unit of the value as read, such as {@code kWh/h} or {@code EUR/h}
 * @param observedAt when the value was read, by the agent's clock; for display only
 * @param source {@code label} or {@code measured}
 */
public record NodeReading(String value, String unit, Instant observedAt, String source) {
    public NodeReading {
        value = value == null ? "" : value;
        unit = unit == null ? "" : unit;
        observedAt = observedAt == null ? Instant.EPOCH : observedAt;
        source = source == null ? "" : source;
    }
}
