package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.AwaitedChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what the slots of one component mean for each other. No two slots share a cluster, or a value of the label
 * {@code spread.across}. A slot that moves holds its old and its new cluster.
 */
public final class SlotSet {
    private SlotSet() {}

    /** Returns the other numbered slots of a slot's component. Sites are independent of each other, and have no siblings. */
    public static Stream<Slot> siblingsOf(DecisionDraft draft, Slot slot) {
        return slot.isSite()
                ? Stream.empty()
                : draft.slots.of(slot.component()).stream().filter(other -> !other.equals(slot) && !other.isSite());
    }

    /** Whether a component has just one slot, and a cluster is chosen for that slot. */
    public static boolean isSingle(DecisionDraft draft, ComponentSpec component) {
        return component.runsInOneCluster() && draft.slots.of(component.name()).size() == 1;
    }

    /** Returns the copies in other slots that answer requests. */
    static Stream<CopyDraft> workingSiblings(DecisionDraft draft, CopyDraft copy) {
        return siblingsOf(draft, copy.slot())
                .flatMap(sibling -> draft.copiesOf(sibling).stream())
                .filter(other -> WorkingCopies.works(draft, other));
    }

    /** Returns the clusters that are chosen for the numbered slots of a component. */
    public static List<String> chosenClusters(DecisionDraft draft, String component) {
        return draft.slots.of(component).stream()
                .filter(slot -> !slot.isSite())
                .flatMap(slot -> Stream.ofNullable(draft.target(slot)))
                .toList();
    }

    /** Whether a component can do without a copy that no decision placed: a site serves, or each slot that has a cluster does. */
    public static boolean isServed(DecisionDraft draft, String component) {
        List<Slot> slots = draft.slots.of(component);
        return slots.stream().anyMatch(draft::serves)
                && slots.stream().allMatch(slot -> slot.isSite() || draft.target(slot) == null || draft.serves(slot));
    }

    /**
     * Returns the scores from which a slot may choose: without the clusters that its siblings exclude, and with the offers for its own cluster.
     *
     * @param present the slot's cluster, which is never removed; null = it has none
     */
    public static ComponentScores openTo(
            DecisionDraft draft, Slot slot, @Nullable String present, ComponentScores scores) {
        if (draft.slots.spec(slot).spread() == null
                && siblingsOf(draft, slot).findAny().isEmpty()) {
            return scores;
        }
        List<String> held = siblingsOf(draft, slot)
                .flatMap(sibling -> clustersHeldBy(draft, sibling))
                .toList();
        return scores.with(scores.offersFrom(present))
                .without(cluster -> cluster.equals(present)
                        ? Optional.empty()
                        : conflict(draft, slot, cluster, held)
                                .map(why -> new ClusterRejection(cluster, PendingComponent.NOT_APART, why)));
    }

    private static Stream<String> clustersHeldBy(DecisionDraft draft, Slot slot) {
        return Stream.concat(
                Stream.ofNullable(draft.target(slot)),
                draft.copiesOf(slot).stream()
                        .filter(copy -> copy.state().runs())
                        .map(copy -> copy.cluster));
    }

    /** Returns why a copy must leave after a change of labels or of {@code across}. Of two slots with one value, the later one leaves. */
    public static Optional<String> reasonToPart(DecisionDraft draft, CopyDraft copy) {
        List<String> earlier = siblingsOf(draft, copy.slot())
                .filter(sibling -> sibling.compareTo(copy.slot()) < 0)
                .flatMap(sibling -> Stream.ofNullable(draft.target(sibling)))
                .toList();
        return conflict(draft, copy.slot(), copy.cluster, earlier)
                .filter(why -> valueOf(draft, copy.component, copy.cluster).isPresent()
                        || ClusterLabels.areSettled(draft, copy.cluster));
    }

    /** Returns why a slot cannot be in a cluster while its siblings are in the clusters {@code held}. */
    private static Optional<String> conflict(DecisionDraft draft, Slot slot, String cluster, List<String> held) {
        String component = slot.component();
        if (held.contains(cluster)) {
            return Optional.of(cluster + " has another copy of " + component);
        }
        String label = labelOf(draft, component);
        if (label == null) {
            return Optional.empty();
        }
        draft.triggers.await(AwaitedChange.CLUSTER_ATTRIBUTES);
        Optional<String> value = valueOf(draft, component, cluster);
        if (value.isEmpty()) {
            return Optional.of(cluster + " has no label " + label + ", across which " + component + " is spread");
        }
        return held.stream()
                .filter(other -> valueOf(draft, component, other).equals(value))
                .findFirst()
                .map(other -> cluster + " has " + label + "=" + value.get() + ", as " + other
                        + " does with another copy of " + component);
    }

    /** Returns a cluster's value of the label across which a component is spread; empty = there is no such label or value. */
    public static Optional<String> valueOf(DecisionDraft draft, String component, String cluster) {
        return Optional.ofNullable(labelOf(draft, component)).map(ClusterLabels.of(draft, cluster)::get);
    }

    /** Returns ranked things in their order, except that those come last whose cluster has the label value of an earlier one. */
    public static <T> List<T> apartFirst(
            DecisionDraft draft, String component, List<T> ranked, Function<T, String> clusterOf) {
        Set<String> taken = new HashSet<>();
        List<T> apart = new ArrayList<>();
        List<T> others = new ArrayList<>();
        for (T thing : ranked) {
            (valueOf(draft, component, clusterOf.apply(thing)).map(taken::add).orElse(true) ? apart : others)
                    .add(thing);
        }
        apart.addAll(others);
        return apart;
    }

    private static @Nullable String labelOf(DecisionDraft draft, String component) {
        return draft.input
                .spec()
                .component(component)
                .map(ComponentSpec::spread)
                .map(Spread::across)
                .orElse(null);
    }

    /** Returns the name of a slot for messages, such as {@code copy 2 of web}, or just the name of a component that has one slot. */
    public static String describe(DecisionDraft draft, Slot slot) {
        List<Slot> slots = draft.slots.of(slot.component());
        return slots.size() == 1 ? slot.component() : "copy " + (slots.indexOf(slot) + 1) + " of " + slot.component();
    }
}
