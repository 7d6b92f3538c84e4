package io.qonnect.qos.score;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.qos.charge.Demand;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the clusters that host each component, according to the topic {@code placements}. Clusters from which a
 * component is being removed (state Retired) are left out.
 */
final class ComponentLocationTracker {
    private final Map<AppKey, Map<String, Set<String>>> clusters = new HashMap<>();

    private final Map<AppKey, Map<String, Duration>> moveTimes = new HashMap<>();
    private final Map<ComponentKey, Resources> scaled = new HashMap<>();

    /**
     * Records the clusters that host a component, its pods, and how long its last move took. Returns whether any of these has changed,
     * in which case the application must be scored again.
     */
    boolean put(Placement placement) {
        Set<String> now = placement.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .map(Placement.PlacedCopy::cluster)
                .collect(Collectors.toUnmodifiableSet());
        Long seconds = placement.moveSeconds();
        boolean resized = scale(placement.component(), now.isEmpty() ? null : placement.scaled());
        return put(placement.component(), now, seconds == null ? null : Duration.ofSeconds(seconds)) || resized;
    }

    boolean put(ComponentKey component, Set<String> now, @Nullable Duration moveTime) {
        if (now.isEmpty()) {
            return remove(component);
        }
        Set<String> before = clusters.computeIfAbsent(component.application(), a -> new TreeMap<>())
                .put(component.component(), now);

        boolean measured = moveTime != null
                && !moveTime.equals(moveTimes
                        .computeIfAbsent(component.application(), a -> new TreeMap<>())
                        .put(component.component(), moveTime));
        return measured || !now.equals(before);
    }

    /** Removes a component. Returns whether it was known. */
    boolean remove(ComponentKey component) {
        scaled.remove(component);
        Map<String, Set<String>> components = clusters.get(component.application());
        if (components == null || components.remove(component.component()) == null) {
            return false;
        }
        if (components.isEmpty()) {
            clusters.remove(component.application());
            moveTimes.remove(component.application());
        }
        return true;
    }

    /** Returns the clusters that host each component of an application. */
    Map<String, Set<String>> of(AppKey application) {
        return clusters.getOrDefault(application, Map.of());
    }

    /** Returns how long the last planned move of each component took. */
    Map<String, Duration> moveTimes(AppKey application) {
        return moveTimes.getOrDefault(application, Map.of());
    }

    /** Records what the pods of an autoscaled component request; null = what its manifests ask. Returns whether that has changed. */
    boolean scale(ComponentKey component, @Nullable Resources pods) {
        return !Objects.equals(pods, pods == null ? scaled.remove(component) : scaled.put(component, pods));
    }

    /** Returns a component's demand with the pods that it really runs. */
    Demand running(ComponentKey component, Demand asked) {
        Resources pods = scaled.get(component);
        return pods == null ? asked : asked.running(pods);
    }
}
