package io.qonnect.streams.history;

import io.qonnect.kb.cluster.ClusterProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the hourly charges of all running components and the prices of traffic up to date, with bounded work. The clusters that a component runs in or is compared with as its first are always charged at the newest values. Its charges in all other clusters are renewed in turn, the oldest table first.
 */
final class HourlyRates {
    /** How many pairs of a table and a cluster are charged again in one sample. */
    static final int CHARGES_PER_SAMPLE = 2_000;

    /** A cluster that is cordoned or not ready for longer cannot be the best fixed cluster. The delay overlooks the restart of an agent. */
    private static final Duration CLOSED_AFTER = Duration.ofMinutes(1);

    /** The tables, in the order in which they were computed. */
    private final Map<ChargeTable.Key, ChargeTable> tables = new LinkedHashMap<>();

    private final Set<ChargeTable.Key> inUse = new HashSet<>();
    private final Map<String, Instant> closedSince = new HashMap<>();
    private ClusterSnapshot clusters = ClusterSnapshot.EMPTY;
    private TrafficPrices traffic = new TrafficPrices(List.of());
    private int chargesLeft = CHARGES_PER_SAMPLE;

    /** Forgets the tables that no component has used since the last sample, and allows the work of another sample. */
    void startSample() {
        tables.keySet().retainAll(inUse);
        inUse.clear();
        chargesLeft = CHARGES_PER_SAMPLE;
    }

    /**
     * Takes the present profiles, and renews as many tables as this sample still allows.
     *
     * @param profiles sorted by name
     */
    void update(Collection<ClusterProfile> profiles, Instant now) {
        ClusterSnapshot next = clusters.next(profiles, closed(profiles, now));
        if (!next.equals(clusters)) {
            clusters = next;
            traffic = traffic.next(next.profiles());
        }
        while (chargesLeft > 0 && !tables.isEmpty()) {
            Map.Entry<ChargeTable.Key, ChargeTable> oldest =
                    tables.entrySet().iterator().next();
            if (oldest.getValue().clusters().equals(clusters)) {
                return;
            }
            ChargeTable.Key key = oldest.getKey();
            ChargeTable renewed = oldest.getValue().recomputed(clusters);
            tables.remove(key);
            tables.put(key, renewed);
            chargesLeft -= clusters.names().size();
        }
    }

    private Set<String> closed(Collection<ClusterProfile> profiles, Instant now) {
        Set<String> closed = profiles.stream()
                .filter(profile -> !profile.ready() || profile.cordoned())
                .map(ClusterProfile::cluster)
                .collect(Collectors.toCollection(HashSet::new));
        closedSince.keySet().retainAll(closed);
        closed.removeIf(cluster -> !closedSince
                .computeIfAbsent(cluster, absent -> now)
                .plus(CLOSED_AFTER)
                .isBefore(now));
        return closed;
    }

    ClusterSnapshot clusters() {
        return clusters;
    }

    TrafficPrices traffic() {
        return traffic;
    }

    ChargeTable tableOf(RunningComponent component) {
        inUse.add(component.charged());
        return tables.computeIfAbsent(component.charged(), key -> new ChargeTable(key, component.spec(), clusters));
    }
}
