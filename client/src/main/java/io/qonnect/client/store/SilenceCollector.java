package io.qonnect.client.store;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.Heartbeat;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the silent and the lost clusters from the times of records, without a clock. A cluster is silent when several of
 * its heartbeat intervals lie between its last heartbeat and a later record that shows time to have passed. Every reader
 * of the topics therefore finds the same times, and a reader that has lost Kafka finds no silence. Not thread safe.
 */
public final class SilenceCollector {
    /** The shortest silence that counts, because heartbeats of different clusters are not read in one order. */
    private static final long SHORTEST_MILLIS = 3000;

    private final Map<String, Signs> clusters = new HashMap<>();

    /** The time of the newest heartbeat of any cluster, or of the lead's newest event about silence. */
    private long newest;

    /** Whether any event was read. Commands that only list do not read the events, which are many. */
    private boolean readsEvents;

    /** The signs of life of one cluster. Times are the broker's, in ms since 1970; 0 = never. */
    private static final class Signs {
        long heardAt;
        long allowedMillis;
        boolean answers = true;
        boolean hasNodes = true;

        /** The last heartbeat with an answering API server, or the first one without if there is none. */
        long answeredAt;

        /** The first of the newest profiles that say that the cluster is not ready; 0 = it is ready. */
        long unreadyAt;

        /** The event by which the lead declared the cluster lost; 0 = the lead has heard the cluster since. */
        long lostAt;

        /** The newest time from which a decision counts an outage because the cluster was lost. */
        long outageSince;

        /** The first registration that revokes the cluster; 0 = it is not revoked. */
        long revokedAt;

        void copyFrom(Signs source) {
            revokedAt = source.revokedAt;
            heardAt = source.heardAt;
            allowedMillis = source.allowedMillis;
            answers = source.answers;
            hasNodes = source.hasNodes;
            answeredAt = source.answeredAt;
            unreadyAt = source.unreadyAt;
            lostAt = source.lostAt;
            outageSince = source.outageSince;
        }
    }

    private Signs signs(String cluster) {
        return clusters.computeIfAbsent(cluster, name -> new Signs());
    }

    public void acceptHeartbeat(String cluster, Heartbeat heartbeat, long at) {
        Signs signs = signs(cluster);
        signs.heardAt = at;
        signs.allowedMillis =
                Math.max(SHORTEST_MILLIS, Heartbeat.INTERVALS_UNTIL_SUSPECTED * heartbeat.intervalMillis());
        signs.answers = heartbeat.apiServerReachable();
        Instant told = heartbeat.unansweredSince();
        if (told != null) {
            signs.answeredAt = Math.min(at, told.toEpochMilli());
        } else if (signs.answers || signs.answeredAt == 0) {
            signs.answeredAt = at;
        }
        newest = Math.max(newest, at);
    }

    /** Makes a revoked cluster lost from the time of its revocation, and forgets its heartbeats; null = it is not registered. */
    public void acceptRegistration(String cluster, @Nullable ClusterRegistration registration, long at) {
        if (registration != null && registration.revoked()) {
            Signs signs = signs(cluster);
            signs.heardAt = 0;
            signs.revokedAt = signs.revokedAt == 0 ? at : signs.revokedAt;
        } else if (clusters.containsKey(cluster)) {
            signs(cluster).revokedAt = 0;
        }
    }

    public void acceptProfile(ClusterProfile profile, long at) {
        Signs signs = signs(profile.cluster());
        signs.hasNodes = profile.capacity().nodes() > 0;
        if (profile.ready()) {
            signs.unreadyAt = 0;
        } else if (signs.unreadyAt == 0) {
            signs.unreadyAt = at;
        }
    }

    public void acceptEvent(Event event, long at) {
        readsEvents = true;
        String cluster = event.cluster();
        if (Set.of(EventReasons.CLUSTER_SUSPECTED, EventReasons.CLUSTER_LOST, EventReasons.MASS_FAILURE)
                .contains(event.reason())) {
            newest = Math.max(newest, at);
        }
        if (cluster != null) {
            switch (event.reason()) {
                case EventReasons.CLUSTER_LOST -> signs(cluster).lostAt = at;
                case EventReasons.CLUSTER_APPEARED,
                        EventReasons.CLUSTER_RECOVERED,
                        EventReasons.CLUSTER_RETURNING,
                        EventReasons.CLUSTER_RETURNED -> signs(cluster).lostAt = 0;
                default -> {}
            }
        }
    }

    /** Learns of losses from a decision, which outlasts the events and is read by more commands. */
    public void acceptDecision(Decision decision) {
        decision.outages().stream().filter(Outage::lost).forEach(outage -> {
            Signs signs = signs(outage.cluster());
            signs.outageSince = Math.max(signs.outageSince, outage.since().toEpochMilli());
        });
    }

    /** Returns the silence of a cluster; empty = the cluster reports as usual, or was never heard. */
    public Optional<Silence> of(String cluster) {
        Signs signs = clusters.get(cluster);
        if (signs != null && signs.revokedAt != 0) {
            return Optional.of(new Silence(Instant.ofEpochMilli(signs.revokedAt), false));
        }
        if (signs == null || signs.heardAt == 0) {
            return Optional.empty();
        }
        // the profile tells of the silence when no other cluster is heard either
        boolean heard = Math.max(newest, signs.unreadyAt) - signs.heardAt <= signs.allowedMillis;
        return heard && signs.answers
                ? Optional.empty()
                : Optional.of(new Silence(Instant.ofEpochMilli(signs.answeredAt), heard));
    }

    /** Whether the lead has declared a cluster lost, and the cluster has not worked since. */
    public boolean isLost(String cluster) {
        Signs signs = clusters.get(cluster);
        if (signs == null || signs.heardAt == 0) {
            return signs != null && signs.revokedAt != 0;
        }
        // The times come from two clocks, hence the allowance. A cluster without a ready node is lost although its
        // heartbeats go on
        return of(cluster).isPresent()
                ? Math.max(signs.lostAt, signs.outageSince) + signs.allowedMillis >= signs.answeredAt
                        || (!readsEvents && seemsLost(signs))
                : signs.lostAt != 0 && signs.unreadyAt != 0 && !signs.hasNodes;
    }

    /**
     * Whether the lead must have declared a silent cluster lost, although no decision shows it, as for a cluster without
     * components. Assess waits longer for heartbeats than the lead, and the lead declares no loss while most clusters are silent.
     */
    private boolean seemsLost(Signs signs) {
        int silent = all().size();
        return signs.unreadyAt - signs.heardAt > signs.allowedMillis && (silent == 1 || 2 * silent <= clusters.size());
    }

    /** Returns the silent clusters. */
    public Map<String, Silence> all() {
        Map<String, Silence> all = new TreeMap<>();
        clusters.keySet().forEach(cluster -> of(cluster).ifPresent(silence -> all.put(cluster, silence)));
        return all;
    }

    /** Replaces what this collector knows with what another knows. */
    public void copyFrom(SilenceCollector source) {
        clusters.clear();
        source.clusters.forEach((cluster, known) -> signs(cluster).copyFrom(known));
        newest = source.newest;
        readsEvents = source.readsEvents;
    }
}
