package io.qonnect.planner.output;

import io.qonnect.kb.link.Links;
import io.qonnect.kb.record.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks which networking records the command topics hold or are about to hold, so that only changes are sent. */
final class NetworkingRecordTracker {
    /** Hash of the newest record that was read or sent, by key and cluster. A tombstone has no entry. */
    private final Map<String, Map<String, String>> newest = new HashMap<>();

    /** Hashes of records that were sent and not yet read back, oldest first, by cluster and key. */
    private final Map<List<String>, Deque<String>> unread = new HashMap<>();

    /** Summary of the newest {@link Links} that an agent accepts, by cluster and key. */
    private final Map<List<String>, LinksSummary> links = new HashMap<>();

    /** Notes a record that was read; a null value is a tombstone. Returns whether this replica expected to read it back. */
    boolean onRead(String cluster, String key, byte @Nullable [] value) {
        List<String> place = List.of(cluster, key);
        Deque<String> own = unread.get(place);
        if (own != null && hash(value).equals(own.pollFirst())) {
            if (own.isEmpty()) {
                unread.remove(place);
            }
            return true;
        }
        unread.remove(place);
        remember(cluster, key, value);
        return false;
    }

    /** Forgets what a cluster's command topic held. */
    void forgetTopic(String cluster) {
        newest.values().forEach(byCluster -> byCluster.remove(cluster));
        unread.keySet().removeIf(place -> place.get(0).equals(cluster));
        links.keySet().removeIf(place -> place.get(0).equals(cluster));
    }

    /** Notes that the content of a key is unknown, because a send may have failed. */
    void forgetSent(String cluster, String key) {
        unread.remove(List.of(cluster, key));
        newest.computeIfAbsent(key, none -> new HashMap<>()).put(cluster, "unknown");
    }

    /** Treats all records that were sent but not read back as failed. Returns their keys. */
    List<String> forgetUnread() {
        List<List<String>> places = List.copyOf(unread.keySet());
        places.forEach(place -> forgetSent(place.get(0), place.get(1)));
        return places.stream().map(place -> place.get(1)).toList();
    }

    /** Returns the clusters that have a record with a key. */
    Set<String> clustersWith(String key) {
        return newest.getOrDefault(key, Map.of()).keySet();
    }

    /** Returns the summary of a cluster's {@link Links}; empty = it has none. */
    Optional<LinksSummary> summary(String cluster, String key) {
        return Optional.ofNullable(links.get(List.of(cluster, key)));
    }

    /** Whether a value is the newest record of a key; null = a tombstone or no record. */
    boolean holds(String cluster, String key, byte @Nullable [] value) {
        return hash(value).equals(newest.getOrDefault(key, Map.of()).getOrDefault(cluster, ""));
    }

    /** Returns the record to send so that a key has the wanted value; empty = the key has that value already. */
    Optional<NetworkingOutputRecord> change(String cluster, String key, Optional<?> wanted) {
        byte[] value = wanted.map(Json::bytes).orElse(null);
        if (holds(cluster, key, value)) {
            return Optional.empty();
        }
        remember(cluster, key, value);
        unread.computeIfAbsent(List.of(cluster, key), place -> new ArrayDeque<>())
                .add(hash(value));
        return Optional.of(new NetworkingOutputRecord(cluster, key, value));
    }

    private void remember(String cluster, String key, byte @Nullable [] value) {
        if (value == null) {
            newest.computeIfPresent(key, (same, byCluster) -> {
                byCluster.remove(cluster);
                return byCluster.isEmpty() ? null : byCluster;
            });
            links.remove(List.of(cluster, key));
            return;
        }
        newest.computeIfAbsent(key, none -> new HashMap<>()).put(cluster, hash(value));
        if (key.startsWith(Links.KEY)) {
            // an agent drops a record that is unreadable, or whose stamp is below that of an earlier one
            Json.tryRead(value, LinksSummary.class)
                    .ifPresent(read -> links.merge(
                            List.of(cluster, key),
                            read,
                            (held, next) -> next.stamp().isBelow(held.stamp()) ? held : next));
        }
    }

    private static String hash(byte @Nullable [] value) {
        return value == null ? "" : RecordFingerprint.hash(value);
    }
}
