package io.qonnect.planner.copies.draft;

import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The clusters that hold the data of the components, and the claims that stopped copies have left behind. */
public final class DataLocations {
    private final Map<String, String> homes = new TreeMap<>();
    private final Map<String, RetainedVolumeClaims> kept = new TreeMap<>();
    private final Map<String, DataStatus> statuses = new TreeMap<>();
    private final Set<String> divided = new TreeSet<>();

    DataLocations(@Nullable Decision current) {
        if (current != null) {
            homes.putAll(current.homes());
            statuses.putAll(current.data());
            current.kept().forEach(this::keep);
        }
    }

    /** Returns the cluster that is recorded to hold the data of a component; null = none. */
    public @Nullable String home(String component) {
        return homes.get(component);
    }

    public boolean hasHome(String component) {
        return homes.containsKey(component);
    }

    /** Returns the recorded clusters, by component. */
    public Map<String, String> homes() {
        return Collections.unmodifiableMap(homes);
    }

    public void setHome(String component, String cluster) {
        homes.put(component, cluster);
    }

    /** Forgets the recorded clusters for which the test, on component and cluster, holds. */
    public void forgetHomes(BiPredicate<String, String> outdated) {
        homes.entrySet().removeIf(home -> outdated.test(home.getKey(), home.getValue()));
    }

    /**
     * Marks a component that takes part in a hand-over which would give one component claims in several clusters. The
     * component keeps its recorded cluster.
     */
    public void markDivided(String component) {
        divided.add(component);
    }

    public boolean isDivided(String component) {
        return divided.contains(component);
    }

    /** Returns the stay and the move of a component with {@code data}; {@link DataStatus#NONE} if nothing is recorded. */
    public DataStatus status(String component) {
        return statuses.getOrDefault(component, DataStatus.NONE);
    }

    public boolean hasStatus(String component) {
        return statuses.containsKey(component);
    }

    /** Returns a snapshot of the recorded statuses, by component. */
    public Map<String, DataStatus> statuses() {
        return statuses.isEmpty() ? Map.of() : new TreeMap<>(statuses);
    }

    public void updateStatus(String component, UnaryOperator<DataStatus> change) {
        statuses.put(component, change.apply(status(component)));
    }

    public void forgetStatus(String component) {
        statuses.remove(component);
    }

    /** Records claims that stay in a cluster without a copy. */
    public void keep(RetainedVolumeClaims claims) {
        kept.put(key(claims.component(), claims.cluster()), claims);
    }

    /** Returns the claims that were left behind, ordered by component, then cluster. */
    public List<RetainedVolumeClaims> kept() {
        return List.copyOf(kept.values());
    }

    Optional<RetainedVolumeClaims> keptIn(String component, String cluster) {
        return Optional.ofNullable(kept.get(key(component, cluster)));
    }

    public void forgetKept(Predicate<RetainedVolumeClaims> gone) {
        kept.values().removeIf(gone);
    }

    private static String key(String component, String cluster) {
        return component + "/" + cluster;
    }
}
