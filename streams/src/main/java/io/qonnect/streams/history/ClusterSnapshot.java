package io.qonnect.streams.history;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.qos.charge.ChargeCalculator;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The profiles of all clusters at one time. A new snapshot is taken only when a profile has changed, so identity tells whether values are current. */
final class ClusterSnapshot {
    static final ClusterSnapshot EMPTY = new ClusterSnapshot(List.of(), Set.of(), List.of());

    private record PlacementRules(List<Tier> tiers, ClusterAffinity affinity) {}

    private final List<ClusterProfile> profiles;
    private final Set<String> closed;
    private final List<String> names;
    private final Map<PlacementRules, ChargeCalculator> calculators = new HashMap<>();

    private ClusterSnapshot(List<ClusterProfile> profiles, Set<String> closed, List<String> names) {
        this.profiles = profiles;
        this.closed = closed;
        this.names = names;
    }

    /**
     * Returns the snapshot of these profiles, which is this one if nothing has changed.
     *
     * @param now the profiles, sorted by name
     * @param closedNow the clusters that take no components
     */
    @SuppressWarnings(
            "ReferenceEquality") // profiles are replaced when they change, and comparing all values would cost more
    // than it saves
    ClusterSnapshot next(Collection<ClusterProfile> now, Set<String> closedNow) {
        List<ClusterProfile> next = List.copyOf(now);
        if (next.size() == profiles.size()
                && closedNow.equals(closed)
                && IntStream.range(0, next.size()).allMatch(i -> next.get(i) == profiles.get(i))) {
            return this;
        }
        List<String> nextNames = next.stream().map(ClusterProfile::cluster).toList();
        // the same list makes the frequent comparisons of names quick
        return new ClusterSnapshot(next, closedNow, nextNames.equals(names) ? names : nextNames);
    }

    /** Returns the profiles in the order of {@link #names}. */
    List<ClusterProfile> profiles() {
        return profiles;
    }

    /** Returns the sorted names of the clusters. */
    List<String> names() {
        return names;
    }

    Optional<ClusterProfile> profile(String cluster) {
        int index = Collections.binarySearch(names, cluster);
        return index < 0 ? Optional.empty() : Optional.of(profiles.get(index));
    }

    boolean isClosed(String cluster) {
        return closed.contains(cluster);
    }

    /** Whether a cluster has a node autoscaler, and so can remove nodes that become empty. */
    boolean isElastic(String cluster) {
        return profile(cluster)
                .filter(profile -> profile.capacity().growth() != null)
                .isPresent();
    }

    ChargeCalculator calculatorFor(ComponentSpec component) {
        return calculators.computeIfAbsent(
                new PlacementRules(component.tiers(), component.affinity()),
                absent -> ChargeCalculator.forCandidates(component, profiles));
    }
}
