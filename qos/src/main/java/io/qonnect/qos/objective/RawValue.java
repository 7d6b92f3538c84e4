package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.FactState;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The value of one cluster for one objective.
 *
 * @param value value in {@link #unit}; null when Unknown, the last known value when Stale
 * @param unit its unit
 * @param state only a Fresh value takes part in the comparison
 * @param source where it came from
 * @param observedAt time of observation, for a composite that of its oldest part; null when declared or unknown
 * @param parts values of a composite's parts by {@link io.qonnect.kb.cluster.Metric#id()}; otherwise empty
 */
public record RawValue(
        @Nullable Double value,
        String unit,
        FactState state,
        String source,
        @Nullable Instant observedAt,
        Map<String, Double> parts) {
    public RawValue {
        parts = Collections.unmodifiableMap(new TreeMap<>(parts));
    }

    /** Returns the value to compare; NaN when it is not fresh. */
    public double comparable() {
        return state == FactState.Fresh && value != null ? value : Double.NaN;
    }
}
