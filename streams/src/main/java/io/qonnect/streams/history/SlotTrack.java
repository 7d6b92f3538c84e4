package io.qonnect.streams.history;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.decision.Slot;
import io.qonnect.qos.score.SlotCopy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Links the clusters of one numbered slot with what the history has stored of that slot.
 *
 * @param slot the key under which the slot's locations are stored from now on
 * @param before the stored locations; null = the slot is new
 * @param copies its copies; empty = the slot waits for a cluster, and keeps its baseline meanwhile
 */
record SlotTrack(Slot slot, @Nullable ComponentLocations before, List<SlotCopy> copies) {
    /** Begins the id of a surplus copy's track, which no slot of a placement has. */
    private static final String SURPLUS = "+";

    /**
     * Returns the tracks of a component. Stored locations that no track continues have ended.
     *
     * <p>When the number of clusters shrinks, the lead renumbers the slots, and puts a surplus copy into a slot that
     * remains. Locations then follow their clusters, so that neither step counts as a move or changes a baseline.
     */
    static List<SlotTrack> of(ComponentSpec component, List<SlotCopy> copies, Map<Slot, ComponentLocations> stored) {
        Map<Slot, List<SlotCopy>> slots = new TreeMap<>();
        Spread spread = component.spread();
        IntStream.rangeClosed(1, spread == null ? 1 : spread.clusters())
                .forEach(number -> slots.put(Slot.numbered(component.name(), number), new ArrayList<>()));
        copies.stream()
                .filter(copy -> !copy.slot().isSite())
                .forEach(copy -> slots.computeIfAbsent(copy.slot(), unwanted -> new ArrayList<>())
                        .add(copy));
        boolean shrinks = !slots.keySet().containsAll(stored.keySet());
        Set<String> hosts = copies.stream().map(SlotCopy::cluster).collect(Collectors.toSet());
        List<SlotTrack> tracks = new ArrayList<>();
        slots.forEach((slot, own) -> {
            List<ComponentLocations> homes = shrinks ? atHomeIn(own, stored.values()) : List.of();
            ComponentLocations byNumber = stored.get(slot);
            if (!homes.isEmpty()) {
                tracks.addAll(apart(slot, own, homes));
            } else {
                boolean renumbered = shrinks && byNumber != null && hosts.contains(byNumber.home());
                tracks.add(new SlotTrack(slot, renumbered ? null : byNumber, own));
            }
        });
        return tracks;
    }

    private static List<ComponentLocations> atHomeIn(List<SlotCopy> copies, Collection<ComponentLocations> stored) {
        return copies.stream()
                .flatMap(copy -> stored.stream()
                        .filter(where -> where.home().equals(copy.cluster()))
                        .limit(1))
                .toList();
    }

    /** Returns a track for each of the locations that have met in one slot. */
    private static List<SlotTrack> apart(Slot slot, List<SlotCopy> copies, List<ComponentLocations> homes) {
        List<SlotCopy> rest = new ArrayList<>(copies);
        List<SlotTrack> tracks = new ArrayList<>();
        for (ComponentLocations other : homes.subList(1, homes.size())) {
            List<SlotCopy> own = copies.stream()
                    .filter(copy -> copy.cluster().equals(other.home()))
                    .toList();
            rest.removeAll(own);
            tracks.add(new SlotTrack(new Slot(slot.component(), SURPLUS + other.home()), other, own));
        }
        tracks.add(0, new SlotTrack(slot, homes.get(0), rest));
        return tracks;
    }

    Set<String> clusters() {
        return copies.stream().map(SlotCopy::cluster).collect(Collectors.toSet());
    }

    /** Returns the copy in a cluster, which must be one of {@link #clusters}. */
    SlotCopy copyIn(String cluster) {
        return copies.stream()
                .filter(copy -> copy.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
    }
}
