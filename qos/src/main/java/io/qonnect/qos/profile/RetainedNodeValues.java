package io.qonnect.qos.profile;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a cluster's previous labels or metric values for {@link #RETENTION} when one of its nodes lacks them. For
 * example, a cluster has a label only if all its nodes have it, but a new node may be labelled only after it has
 * joined. Without this grace period, components that require the label would move away.
 *
 * @param <V> type of the values
 */
public final class RetainedNodeValues<V> {
    public static final Duration RETENTION = Duration.ofMinutes(1);

    private final Map<String, Long> since = new TreeMap<>();

    /**
     * Returns the reported values, plus those last known values that have not expired.
     *
     * @param last last known values by name, for the names that some node does not report now
     */
    Map<String, V> fill(Map<String, V> reportedValues, Map<String, V> last, long now) {
        since.keySet().retainAll(last.keySet());
        Map<String, V> filled = new TreeMap<>(reportedValues);
        last.forEach((name, value) -> {
            if (!isExpired(since.computeIfAbsent(name, n -> now), now)) {
                filled.put(name, value);
            }
        });
        return filled;
    }

    /** Whether any of the retained values has expired. */
    boolean hasExpiredValues(long now) {
        return since.values().stream().anyMatch(startedAt -> isExpired(startedAt, now));
    }

    private static boolean isExpired(long since, long now) {
        return now - since > RETENTION.toNanos();
    }
}
