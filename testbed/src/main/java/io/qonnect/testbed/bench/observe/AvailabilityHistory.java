package io.qonnect.testbed.bench.observe;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records when each Deployment was available in at least one cluster, to prove that a move causes no gap. Not thread
 * safe. Events of one cluster must be passed in order.
 */
public final class AvailabilityHistory {
    private final Map<String, List<Change>> changes = new TreeMap<>();
    private final Map<String, Map<String, ObservedObject>> present = new TreeMap<>();

    private record Change(long atNanos, String cluster, boolean available) {}

    /** Records from a watch event whether a Deployment exists and is available in the event's cluster. */
    public void accept(ObservedObject observed) {
        changes.computeIfAbsent(observed.object(), o -> new ArrayList<>())
                .add(new Change(observed.atNanos(), observed.cluster(), observed.present() && observed.available()));
        Map<String, ObservedObject> inClusters = present.computeIfAbsent(observed.object(), o -> new TreeMap<>());
        if (observed.present()) {
            inClusters.put(observed.cluster(), observed);
        } else {
            inClusters.remove(observed.cluster());
        }
    }

    /** Marks a cluster as lost: its Deployments do not count until its watch reports them again. */
    public void lost(String cluster, long atNanos) {
        present.forEach((object, inClusters) -> {
            if (inClusters.remove(cluster) != null) {
                changes.getOrDefault(object, List.of()).add(new Change(atNanos, cluster, false));
            }
        });
    }

    /** Returns the clusters in which a Deployment exists now, available or not. */
    public Set<String> clusters(String object) {
        return new TreeSet<>(present.getOrDefault(object, Map.of()).keySet());
    }

    /** Returns the clusters in which a Deployment is available now. */
    public Set<String> availableIn(String object) {
        Set<String> clusters = new TreeSet<>();
        present.getOrDefault(object, Map.of()).forEach((cluster, observed) -> {
            if (observed.available()) {
                clusters.add(cluster);
            }
        });
        return clusters;
    }

    /** Returns all Deployments that exist now in any cluster. */
    public Set<String> objects() {
        Set<String> objects = new TreeSet<>();
        present.forEach((object, inClusters) -> {
            if (!inClusters.isEmpty()) {
                objects.add(object);
            }
        });
        return objects;
    }

    /** Returns how long, within a time span, a Deployment was not available in any cluster, in nanoseconds. */
    public long gapNanos(String object, long fromNanos, long toNanos) {
        Set<String> available = new HashSet<>();
        long gap = 0;
        long at = fromNanos;
        List<Change> ordered = new ArrayList<>(changes.getOrDefault(object, List.of()));
        ordered.sort((a, b) -> Long.compare(a.atNanos() - fromNanos, b.atNanos() - fromNanos));
        for (Change change : ordered) {
            long when = Math.max(0, Math.min(change.atNanos() - fromNanos, toNanos - fromNanos)) + fromNanos;
            if (available.isEmpty()) {
                gap += when - at;
            }
            at = when;
            if (change.available()) {
                available.add(change.cluster());
            } else {
                available.remove(change.cluster());
            }
        }
        return available.isEmpty() ? gap + (toNanos - at) : gap;
    }
}
