package io.qonnect.client.status.component;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where one numbered slot of a component runs before a change and after it.
 *
 * @param slot the slot after the change. A copy that ends gets a number after all that remain
 * @param from null = the slot has no cluster before
 * @param to null = the slot has no cluster afterwards
 * @param ends whether the slot is not wanted any more
 */
public record SlotPlace(
        Slot slot, @Nullable String from, @Nullable String to, boolean ends) {
    /**
     * Pairs the clusters of a component before a change with those after it. A cluster that has a copy in both stays,
     * whatever the number of its slot, because the lead may renumber slots.
     *
     * @param slots the numbered slots after the change, in order
     */
    public static List<SlotPlace> pair(
            String component, List<Slot> slots, Map<Slot, String> before, Map<Slot, String> after) {
        TreeMap<Slot, String> left = new TreeMap<>(before);
        left.values().removeIf(after::containsValue);
        Map<Slot, String> origins = new HashMap<>(after);
        origins.values().removeIf(cluster -> !before.containsValue(cluster));
        for (Slot slot : slots) {
            origins.computeIfAbsent(slot, left::remove);
        }
        List<SlotPlace> places = new ArrayList<>();
        for (Slot slot : slots) {
            String from = origins.containsKey(slot) || left.isEmpty()
                    ? origins.get(slot)
                    : left.pollFirstEntry().getValue();
            places.add(new SlotPlace(slot, from, after.get(slot), false));
        }
        left.values()
                .forEach(cluster ->
                        places.add(new SlotPlace(Slot.numbered(component, places.size() + 1), cluster, null, true)));
        return places;
    }

    /** Returns the numbered slots that a decision has for a component. A component without sites has at least its first. */
    public static List<Slot> numberedSlots(@Nullable Decision decision, String component) {
        List<Slot> all = decision == null ? List.of() : decision.slotsOf(component);
        return all.isEmpty()
                ? List.of(Slot.first(component))
                : all.stream().filter(slot -> !slot.isSite()).toList();
    }

    /** Returns the cluster in which each numbered slot serves, or else starts, in the order of the slots. */
    public static Map<Slot, String> running(@Nullable Decision decision, String component) {
        return clusters(decision, component, state -> state == CopyState.Serving || state == CopyState.Preparing);
    }

    /** Returns the cluster of each numbered slot that has a copy in one of some states. A serving copy counts first. A component that is stopped for a move counts where its data is. */
    public static Map<Slot, String> clusters(
            @Nullable Decision decision, String component, Predicate<CopyState> counts) {
        Map<Slot, String> places = new TreeMap<>();
        Stream.ofNullable(decision)
                .flatMap(known -> known.copiesOf(component).stream())
                .filter(copy -> !copy.slot().isSite() && counts.test(copy.state()))
                .sorted(Comparator.comparing(copy -> copy.state() != CopyState.Serving))
                .forEach(copy -> places.putIfAbsent(copy.slot(), copy.cluster()));
        Transfer move = decision == null ? null : decision.transfer(component);
        if (move != null && move.stopsComponent()) {
            places.put(Slot.first(component), move.source());
        }
        return places;
    }

    /** Returns the sites at which a component runs, sorted. */
    public static Set<String> sites(@Nullable Decision decision, String component) {
        return Stream.ofNullable(decision)
                .flatMap(known -> known.copiesOf(component).stream())
                .filter(copy -> copy.slot().isSite() && copy.state().runs())
                .map(Copy::cluster)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a component runs at all sites. An entry that follows such a component does too, without a {@code spread} of its own. */
    public static boolean isAtSites(ComponentSpec component, @Nullable Decision decision) {
        return component.runsAtAllSites()
                || (component.entry() != null
                        && decision != null
                        && numberedSlots(decision, component.name()).isEmpty());
    }
}
