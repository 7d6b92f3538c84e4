package io.qonnect.planner.lead;

import io.qonnect.kb.report.Heartbeat;
import io.qonnect.planner.copies.ClusterSilence;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the last heartbeat of each cluster and the time up to which its silence is confirmed. A heartbeat counts from
 * the time this process reads it, so a restart, a pause or a lag starts the count anew. Silence counts only once no
 * unread reports are left. Any heartbeat counts, whatever it says, because its agent runs and may keep copies running.
 */
final class SilenceTracker {
    private final Map<String, ClusterSilence> silences = new TreeMap<>();
    private final TreeSet<String> asked = new TreeSet<>();

    /** Records a heartbeat. Returns whether the presence of a watchdog changed. */
    boolean heard(String cluster, Heartbeat heartbeat, long nanos) {
        ClusterSilence before = silences.put(cluster, new ClusterSilence(heartbeat, nanos, nanos));
        boolean watched = before != null && before.last().fenceMillis() != null;
        return watched != (heartbeat.fenceMillis() != null);
    }

    /** Whether to request that the cluster's reports be read up to now. Returns true once until the answer arrives. */
    boolean ask(String cluster, long nanos) {
        ClusterSilence silence = silences.get(cluster);
        return silence != null && silence.until() < nanos && asked.add(cluster);
    }

    /** Like {@link #ask}, even if the cluster was heard just now. */
    boolean askToEnd(String cluster) {
        return asked.add(cluster);
    }

    /** Handles that the reports of a cluster are read up to that time. */
    void readTo(String cluster, long nanos) {
        asked.remove(cluster);
        silences.computeIfPresent(
                cluster, (c, s) -> new ClusterSilence(s.last(), s.since(), Math.max(s.until(), nanos)));
    }

    /** Drops open requests when a term begins or ends, because they will not be answered. */
    void forgetQuestions() {
        asked.clear();
    }

    @Nullable
    ClusterSilence of(String cluster) {
        return silences.get(cluster);
    }
}
