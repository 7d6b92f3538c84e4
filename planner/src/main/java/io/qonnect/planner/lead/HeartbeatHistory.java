package io.qonnect.planner.lead;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last heartbeats of every cluster, monitored or not. Topics are read independently, so a cluster's heartbeats may
 * be read before the record that starts its monitoring. Not thread safe.
 */
final class HeartbeatHistory {
    /**
     * The heartbeats of one cluster.
     *
     * @param since monotonic time at which the first heartbeat was read
     * @param last the last heartbeat for each {@link LivenessSignal.HeartbeatStatus}, oldest first. Earlier statuses
     *     are kept because they show, for example, that a cluster that has no ready node now was alive before
     */
    private record ClusterHeartbeats(long since, Map<LivenessSignal.HeartbeatStatus, LivenessSignal> last) {}

    private final Map<String, ClusterHeartbeats> clusters = new TreeMap<>();

    void add(String cluster, LivenessSignal heartbeat) {
        ClusterHeartbeats heartbeats =
                clusters.computeIfAbsent(cluster, c -> new ClusterHeartbeats(heartbeat.nanos(), new LinkedHashMap<>()));
        heartbeats.last().remove(heartbeat.sign());
        heartbeats.last().put(heartbeat.sign(), heartbeat);
    }

    /** Returns when the first heartbeat of a cluster was read; null = no heartbeat was read. */
    @Nullable
    Long since(String cluster) {
        ClusterHeartbeats heartbeats = clusters.get(cluster);
        return heartbeats == null ? null : heartbeats.since();
    }

    void forget(String cluster) {
        clusters.remove(cluster);
    }

    List<LivenessSignal> of(String cluster) {
        ClusterHeartbeats heartbeats = clusters.get(cluster);
        return heartbeats == null ? List.of() : List.copyOf(heartbeats.last().values());
    }
}
