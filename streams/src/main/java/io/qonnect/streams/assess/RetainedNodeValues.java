package io.qonnect.streams.assess;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a cluster's last values valid for {@link #RETENTION} while some node does not report them. A new node can be
 * labelled only after it has joined, and its missing labels must not make components move away in the meantime.
 *
 * @param <V> type of the values
 */
final class RetainedNodeValues<V> {
    static final Duration RETENTION = Duration.ofMinutes(1);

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
