package io.qonnect.client.health;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.report.Heartbeat;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the silent clusters from the heartbeats in the topics, without a clock: a cluster is silent when other clusters
 * have been heard for several of its heartbeat intervals, or when its profile says so. Every reader of the topics
 * therefore finds the same clusters and times, and a reader that has lost Kafka finds none. Not thread safe.
 */
public final class SilenceCollector {
    /** The number of heartbeat intervals without a heartbeat after which a cluster counts as silent. */
    private static final int MISSED_HEARTBEATS = 4;

    /** The shortest silence that counts, because heartbeats of different clusters are not read in one order. */
    private static final long SHORTEST_MILLIS = 3000;

    private final Map<String, Signs> clusters = new HashMap<>();

    /** The time of the newest heartbeat of any cluster, in ms since 1970. */
    private long newest;

    /** What the topics say of one cluster. Times are the broker's, in ms since 1970. */
    private static final class Signs {
        long heardAt;
        long allowedMillis;
        boolean answers = true;

        /** The time of the last heartbeat with an answering API server, or of the first one without if there is none. */
        long answeredAt;

        /** The time of the first of the newest profiles that say that the cluster is not ready; 0 = it is ready. */
        long unreadyAt;
    }

    public void acceptHeartbeat(String cluster, Heartbeat heartbeat, long at) {
        Signs signs = clusters.computeIfAbsent(cluster, name -> new Signs());
        signs.heardAt = at;
        signs.allowedMillis = Math.max(SHORTEST_MILLIS, MISSED_HEARTBEATS * heartbeat.intervalMillis());
        signs.answers = heartbeat.apiServerReachable();
        if (signs.answers || signs.answeredAt == 0) {
            signs.answeredAt = at;
        }
        newest = Math.max(newest, at);
    }

    public void acceptProfile(ClusterProfile profile, long at) {
        Signs signs = clusters.computeIfAbsent(profile.cluster(), name -> new Signs());

        if (profile.ready()) {
            signs.unreadyAt = 0;
        } else if (signs.unreadyAt == 0) {
            signs.unreadyAt = at;
        }
    }

    /** Returns the silence of a cluster; empty = the cluster works, or was never heard. */
    public Optional<Silence> of(String cluster) {
        Signs signs = clusters.get(cluster);
        if (signs == null || signs.heardAt == 0) {
            return Optional.empty();
        }
        // the profile tells of the silence when no other cluster is heard either
        boolean profileSaysSo = signs.unreadyAt - signs.heardAt > signs.allowedMillis;
        if (newest - signs.heardAt > signs.allowedMillis || profileSaysSo) {
            return silence(signs.answeredAt, Silence.Kind.Heartbeats);
        }
        if (!signs.answers) {
            return silence(signs.answeredAt, Silence.Kind.ApiServer);
        }
        return Optional.empty();
    }

    private static Optional<Silence> silence(long since, Silence.Kind kind) {
        return Optional.of(new Silence(Instant.ofEpochMilli(since), kind));
    }

    /** Returns the silent clusters. */
    public Map<String, Silence> all() {
        Map<String, Silence> all = new TreeMap<>();
        clusters.keySet().forEach(cluster -> of(cluster).ifPresent(silence -> all.put(cluster, silence)));
        return all;
    }
}
