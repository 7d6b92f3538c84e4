package io.qonnect.planner.lead;

import io.qonnect.kb.report.Heartbeat;
import io.qonnect.planner.copies.input.HeartbeatGap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the last heartbeat of each cluster, and the time up to which the cluster is confirmed to be silent. Silence is
 * confirmed only once all of the cluster's reports have been read. Silence is measured from when this process read the
 * last heartbeat, so a restart, a pause or a lag of this process restarts the timer. The content of a heartbeat does
 * not matter, because any heartbeat proves that the agent runs and may keep copies running.
 */
final class ClusterSilenceTracker {
    private final Map<String, HeartbeatGap> silences = new TreeMap<>();
    private final TreeSet<String> pendingRequests = new TreeSet<>();

    /**
     * Records a heartbeat, which ends the cluster's silence. Returns whether the cluster has gained or lost its
     * watchdog, the process that stops must-not-run-twice components when the agent is silent.
     */
    boolean recordHeartbeat(String cluster, Heartbeat heartbeat, long nanos) {
        HeartbeatGap before = silences.put(cluster, new HeartbeatGap(heartbeat, nanos, nanos));
        boolean watched = before != null && before.last().fenceMillis() != null;
        return watched != (heartbeat.fenceMillis() != null);
    }

    /**
     * Returns whether the caller should request a read of the cluster's reports up to now, and marks that request as
     * pending. Returns false while a request is pending, or if the silence is already confirmed up to now.
     */
    boolean tryRequestRead(String cluster, long nanos) {
        HeartbeatGap silence = silences.get(cluster);
        return silence != null && silence.until() < nanos && pendingRequests.add(cluster);
    }

    /**
     * Returns whether the caller should request a read of the cluster's reports to their end, and marks that request as
     * pending. Unlike {@link #tryRequestRead}, this method also returns true if a heartbeat has just arrived.
     */
    boolean tryRequestReadToEnd(String cluster) {
        return pendingRequests.add(cluster);
    }

    /** Records that the reports of a cluster have been read up to the given time. */
    void readTo(String cluster, long nanos) {
        pendingRequests.remove(cluster);
        silences.computeIfPresent(cluster, (c, s) -> new HeartbeatGap(s.last(), s.since(), Math.max(s.until(), nanos)));
    }

    /**
     * Drops the pending read requests when a leadership term begins or ends, because those requests will not be
     * answered.
     */
    void clearPendingRequests() {
        pendingRequests.clear();
    }

    /** Drops the last heartbeat of a cluster, so that no silence proves its copies to be stopped. */
    void forget(String cluster) {
        silences.remove(cluster);
    }

    @Nullable
    HeartbeatGap of(String cluster) {
        return silences.get(cluster);
    }
}
