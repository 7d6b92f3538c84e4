package io.qonnect.planner.liveness;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tracks recent heartbeat delays of live clusters, and adapts the timeout after which a cluster is Lost. On a busy
 * machine or network, heartbeats arrive late. A fixed timeout would declare slow clusters Lost, and replacing their
 * copies would slow all clusters down further (compare Hayashibara et al., The φ accrual failure detector, SRDS 2004).
 * No I/O; not thread safe.
 */
final class HeartbeatDelayTracker {
    /** Maximum timeout, as a multiple of the normal timeout. */
    private static final int MAX_FACTOR = 4;

    /** Time after which a delay is forgotten, as a multiple of the normal timeout. */
    private static final int MEMORY_FACTOR = 60;

    private final long limit;
    private final Predicate<String> isOnlySite;
    private final Map<String, Gap> longest = new HashMap<>();

    private record Gap(long nanos, long endedAt) {}

    /**
     * Creates a tracker without delays.
     *
     * @param limit normal timeout: the silence after which a cluster is Lost when no heartbeats are late, in
     *     nanoseconds
     */
    HeartbeatDelayTracker(long limit, Predicate<String> isOnlySite) {
        this.isOnlySite = isOnlySite;
        this.limit = limit;
    }

    /** Records a gap between two heartbeats of a cluster, where the gap was too short to make the cluster Lost. */
    void recordGap(String cluster, long silentNanos, long now) {
        if (silentNanos >= recent(cluster, now)) {
            longest.put(cluster, new Gap(silentNanos, now));
        }
    }

    void forget(String cluster) {
        longest.remove(cluster);
    }

    /**
     * Returns the silence after which a cluster is Lost. The result is twice the cluster's own recent delay, or twice
     * the second-longest delay of the other clusters, whichever is greater. Using the second-longest delay keeps a
     * single late cluster from affecting the others. The result is between one and four times the normal limit.
     *
     * @param unread nanoseconds for which the cluster's reports were unread, which are added to the result. The maximum
     *     still applies, so an unreadable topic does not delay a loss forever
     */
    long limitFor(String cluster, long unread, long now) {
        long first = 0;
        long second = 0;
        // among hundreds of sites, two are always late, which must not delay the failovers of other clusters
        boolean countsSites = isOnlySite.test(cluster);
        for (String other : longest.keySet()) {
            boolean counts = !other.equals(cluster) && (countsSites || !isOnlySite.test(other));
            long late = counts ? recent(other, now) : 0;
            second = Math.max(second, Math.min(first, late));
            first = Math.max(first, late);
        }
        long late = Math.max(recent(cluster, now), second);
        return Math.min(MAX_FACTOR * limit, Math.max(limit, 2 * late) + unread);
    }

    private long recent(String cluster, long now) {
        Gap gap = longest.get(cluster);
        return gap == null || now - gap.endedAt > MEMORY_FACTOR * limit ? 0 : gap.nanos;
    }
}
