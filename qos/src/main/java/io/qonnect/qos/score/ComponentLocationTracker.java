package io.qonnect.qos.score;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.qos.charge.Demand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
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
    private final Map<ComponentKey, TransferForecast> dataMoves = new HashMap<>();
    private final Map<ComponentKey, Resources> scaled = new HashMap<>();

    /** The copies of the components that fill any slot other than the first. */
    private final Map<ComponentKey, List<SlotCopy>> spread = new HashMap<>();

    /**
     * Records the clusters that host a component, its pods, and how long its last move took. Returns whether any of
     * these has changed, in which case the application must be scored again.
     */
    boolean put(Placement placement) {
        List<SlotCopy> copies = SlotCopy.of(placement);
        Long seconds = placement.moveSeconds();
        boolean resized = scale(placement.component(), copies.isEmpty() ? null : placement.scaled());
        boolean repriced = forecast(placement.component(), copies.isEmpty() ? null : placement.dataMove());
        return put(placement.component(), copies, seconds == null ? null : Duration.ofSeconds(seconds))
                || resized
                || repriced;
    }

    boolean put(ComponentKey component, List<SlotCopy> copies, @Nullable Duration moveTime) {
        if (copies.isEmpty()) {
            return remove(component);
        }
        Set<String> now = copies.stream().map(SlotCopy::cluster).collect(Collectors.toUnmodifiableSet());
        Set<String> before = clusters.computeIfAbsent(component.application(), a -> new TreeMap<>())
                .put(component.component(), now);
        boolean measured = moveTime != null
                && !moveTime.equals(moveTimes
                        .computeIfAbsent(component.application(), a -> new TreeMap<>())
                        .put(component.component(), moveTime));
        boolean slotsChanged = copies.stream().allMatch(copy -> copy.slot().isFirst())
                ? spread.remove(component) != null
                : !copies.equals(spread.put(component, copies));
        return measured || slotsChanged || !now.equals(before);
    }

    /** Returns the copies of a component, ordered by cluster. */
    List<SlotCopy> copiesOf(ComponentKey component) {
        List<SlotCopy> copies = spread.get(component);
        return copies != null
                ? copies
                : of(component.application()).getOrDefault(component.component(), Set.of()).stream()
                        .sorted()
                        .map(cluster -> new SlotCopy(
                                Slot.first(component.component()), cluster, 0, false, scaled.get(component)))
                        .toList();
    }

    /** Returns the clusters of each numbered slot, for those components of an application that fill more than the first. */
    Map<String, List<Set<String>>> numberedSlots(AppKey application) {
        Map<String, List<Set<String>>> slots = new TreeMap<>();
        for (String component : of(application).keySet()) {
            List<SlotCopy> copies = spread.get(application.component(component));
            if (copies != null) {
                slots.put(
                        component,
                        List.copyOf(copies.stream()
                                .filter(copy -> !copy.slot().isSite())
                                .collect(Collectors.groupingBy(
                                        SlotCopy::slot,
                                        TreeMap::new,
                                        Collectors.mapping(SlotCopy::cluster, Collectors.toSet())))
                                .values()));
            }
        }
        return slots;
    }

    /** Removes a component. Returns whether it was known. */
    boolean remove(ComponentKey component) {
        scaled.remove(component);
        dataMoves.remove(component);
        spread.remove(component);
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

    /** Records what a move of a component's data would take; null = not known. Returns whether that has changed. */
    boolean forecast(ComponentKey component, @Nullable TransferForecast move) {
        return !Objects.equals(move, move == null ? dataMoves.remove(component) : dataMoves.put(component, move));
    }

    /** Returns what a move of their data would take, for the components of which that is known. */
    Map<String, TransferForecast> dataMoves(AppKey application) {
        Map<String, TransferForecast> known = new TreeMap<>();
        if (!dataMoves.isEmpty()) {
            for (String component : of(application).keySet()) {
                known.compute(component, (name, none) -> dataMoves.get(application.component(name)));
            }
        }
        return known;
    }

    /** Returns a component's demand with the pods that it really runs. */
    Demand running(ComponentKey component, Demand asked) {
        Resources pods = scaled.get(component);
        return pods == null ? asked : asked.running(pods);
    }
}
