package io.qonnect.streams.assess;

import io.qonnect.qos.profile.ClusterState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Detects clusters that stopped sending heartbeats. Two rules avoid false alarms caused by this process or its network.
 * First, all timeouts restart after a pause of this process. Second, the timeout is {@value #ALL_SILENT_FACTOR} times as long when
 * there are at least two clusters and all of them seem silent at once.
 */
final class SilentClusterDetector {
    private static final int ALL_SILENT_FACTOR = 3;

    private final Duration limit;
    private boolean ticked;
    private long lastTick;

    SilentClusterDetector(Duration limit) {
        this.limit = limit;
    }

    /** Marks and returns the clusters whose heartbeats have timed out since the previous call. */
    List<ClusterState> tick(long now, Collection<ClusterState> clusters) {
        boolean wasPaused = ticked && now - lastTick > limit.toNanos() / 2;
        ticked = true;
        lastTick = now;
        List<ClusterState> live = clusters.stream().filter(ClusterState::isLive).toList();
        if (wasPaused) {
            live.forEach(state -> state.restartTimeout(now));
            return List.of();
        }
        // If all clusters stop sending at once, the fault is probably on this side, so the timeout is extended. "Nearly
        // overdue" is enough, because heartbeats are staggered and one cluster always times out first.
        boolean all = live.size() > 1 && live.stream().allMatch(state -> state.isNearlyOverdue(now, limit));
        Duration effectiveLimit = all ? limit.multipliedBy(ALL_SILENT_FACTOR) : limit;
        List<ClusterState> overdue = live.stream()
                .filter(state -> state.isOverdue(now, effectiveLimit))
                .toList();
        overdue.forEach(ClusterState::markSilent);
        return overdue;
    }
}
