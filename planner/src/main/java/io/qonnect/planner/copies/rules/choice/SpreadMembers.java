package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.planner.connectivity.UnreachableClusterPairs;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.SlotSet;
import io.qonnect.planner.joint.JointPlacementComponent;
import io.qonnect.planner.joint.PricedTraffic;
import io.qonnect.planner.joint.RoundTripTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents the spread components in a joint choice, in which they do not move. A provider is one member, in an imaginary
 * cluster that is as far away as its nearest copy. A caller is one member for each copy, because each copy makes calls.
 */
final class SpreadMembers {
    private final DecisionDraft draft;
    private final List<JointPlacementComponent> members = new ArrayList<>();

    /** The clusters for which each imaginary cluster stands. */
    private final Map<String, List<String>> groups = new TreeMap<>();

    /** The component for which each calling member stands. */
    private final Map<String, String> callers = new TreeMap<>();

    private final Set<String> components = new HashSet<>();

    SpreadMembers(DecisionDraft draft) {
        this.draft = draft;
        draft.input.spec().components().stream()
                .filter(component -> !SlotSet.isSingle(draft, component))
                .forEach(this::add);
    }

    private void add(ComponentSpec component) {
        components.add(component.name());
        List<String> clusters = SlotSet.chosenClusters(draft, component.name()).stream()
                .filter(cluster -> draft.input.facts().state(cluster).reachable())
                .sorted()
                .toList();
        if (clusters.isEmpty()) {
            return;
        }
        String place = clusters.size() == 1 ? clusters.get(0) : "the nearest of " + String.join(", ", clusters);
        if (clusters.size() > 1) {
            groups.put(place, clusters);
        }
        members.add(JointPlacementComponent.fixed(
                component.name(), place, List.of(), clusters.stream().allMatch(this::isHeard)));
        List<Dependency> calls = component.connectivity().stream()
                .filter(call -> draft.input
                        .spec()
                        .component(call.target())
                        .filter(called -> SlotSet.isSingle(draft, called))
                        .isPresent())
                .toList();
        for (int i = 0; i < clusters.size() && !calls.isEmpty(); i++) {
            String name = "copy " + (i + 1) + " of " + component.name();
            callers.put(name, component.name());
            members.add(JointPlacementComponent.fixed(name, clusters.get(i), calls, isHeard(clusters.get(i))));
        }
    }

    private boolean isHeard(String cluster) {
        return draft.input.facts().isCaughtUp(cluster)
                && draft.input.facts().state(cluster).receivesHeartbeats();
    }

    List<JointPlacementComponent> members() {
        return members;
    }

    /** Returns the names of the imaginary clusters. */
    Set<String> places() {
        return groups.keySet();
    }

    /** Returns the round-trip time between two different clusters, which may be imaginary; null = unknown. */
    @Nullable
    RoundTripTime distance(String one, String other) {
        List<String> group = groups.get(one);
        if (group == null) {
            return groups.containsKey(other)
                    ? distance(other, one)
                    : draft.input.facts().distance(one, other);
        }
        return group.stream()
                .flatMap(cluster ->
                        Stream.ofNullable(cluster.equals(other) ? new RoundTripTime(0, 0) : distance(cluster, other)))
                .min(Comparator.comparingDouble(RoundTripTime::millis))
                .orElse(null);
    }

    UnreachableClusterPairs addTo(UnreachableClusterPairs unreachable) {
        return members.isEmpty() ? unreachable : unreachable.withNames(groups, callers);
    }

    /** Leaves out the traffic of spread components, since the copy that a caller uses is not known beforehand. */
    PricedTraffic removeFrom(PricedTraffic traffic) {
        return new PricedTraffic(
                traffic.flows().stream()
                        .filter(flow -> components.stream().noneMatch(flow::touches))
                        .toList(),
                traffic.costs(),
                traffic.weight());
    }
}
