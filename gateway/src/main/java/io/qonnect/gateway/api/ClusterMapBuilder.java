package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.status.component.SlotSentences;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.SlotState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the clusters of the overview's map, each with the applications that matter most in it. */
final class ClusterMapBuilder {

    /** Up to this many clusters, the map has room to name several applications in each. */
    private static final int FEW_CLUSTERS = 16;

    private static final int MANY_GUESTS = 6;
    private static final int FEW_GUESTS = 2;
    private static final int NAMED_COMPONENTS = 2;

    private static final Comparator<Guest> HARM_THEN_SIZE = Comparator.comparingInt(Guest::down)
            .thenComparingInt(Guest::degraded)
            .thenComparingInt(Guest::components)
            .reversed()
            .thenComparing(Guest::application);

    private ClusterMapBuilder() {}

    /**
     * A cluster on the map. All numbers count only what the user may view.
     *
     * @param applications the number of applications with a copy in the cluster
     * @param down the number of components in the cluster that have stopped serving
     * @param degraded the number of other components in the cluster whose health needs attention
     * @param guests the first few applications: those that suffer, then the largest
     */
    record MappedCluster(
            @JsonUnwrapped ClusterQueryHandlers.ClusterCard card,
            int applications,
            int down,
            int degraded,
            List<Guest> guests) {}

    /**
     * What one application has in a cluster.
     *
     * @param names the names of its components there; empty = they are too many to name
     */
    record Guest(
            AppKey application,
            int components,
            List<String> names,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int down,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int degraded) {}

    /** Returns the clusters in their given order, with the given applications in them. */
    static List<MappedCluster> of(List<ClusterStatus> clusters, List<VisibleApplication> applications) {
        Map<String, List<Guest>> guests = new HashMap<>();
        for (VisibleApplication application : applications) {
            Map<String, List<ComponentStatus>> byCluster = new HashMap<>();
            application
                    .components()
                    .forEach(component -> component.copies().stream()
                            .filter(copy -> copy.state().runs())
                            .forEach(copy -> byCluster
                                    .computeIfAbsent(copy.cluster(), none -> new ArrayList<>())
                                    .add(component)));
            Map<String, Set<String>> harmed = application.components().stream()
                    .collect(Collectors.toMap(ComponentStatus::component, ClusterMapBuilder::placesOfHarm));
            byCluster.forEach((cluster, components) ->
                    guests.computeIfAbsent(cluster, none -> new ArrayList<>()).add(guest(cluster, components, harmed)));
        }
        int named = clusters.size() <= FEW_CLUSTERS ? MANY_GUESTS : FEW_GUESTS;
        return clusters.stream()
                .map(cluster -> mapped(cluster, guests.getOrDefault(cluster.cluster(), List.of()), named))
                .toList();
    }

    private static MappedCluster mapped(ClusterStatus cluster, List<Guest> guests, int named) {
        return new MappedCluster(
                ClusterQueryHandlers.card(cluster),
                guests.size(),
                guests.stream().mapToInt(Guest::down).sum(),
                guests.stream().mapToInt(Guest::degraded).sum(),
                guests.stream().sorted(HARM_THEN_SIZE).limit(named).toList());
    }

    private static Guest guest(String cluster, List<ComponentStatus> components, Map<String, Set<String>> harmed) {
        List<Health> harm = components.stream()
                .filter(component ->
                        harmed.getOrDefault(component.component(), Set.of()).contains(cluster))
                .map(ComponentStatus::health)
                .filter(Health::needsAttention)
                .toList();
        int down = (int) harm.stream().filter(Health::isOutage).count();
        List<String> names = components.size() <= NAMED_COMPONENTS
                ? components.stream().map(ComponentStatus::component).toList()
                : List.of();
        return new Guest(components.get(0).application(), components.size(), names, down, harm.size() - down);
    }

    /** Returns the clusters in which a component's harm is shown: those of its troubled slots, or else just one. The cluster in which a replacement starts is not to blame for it. */
    private static Set<String> placesOfHarm(ComponentStatus component) {
        return switch (component.health().cause()) {
            case CopiesFail -> clustersOf(component, SlotState.Failing);
            case CopiesMissing ->
                Stream.concat(
                                clustersOf(component, SlotState.Offline).stream(),
                                clustersWith(component, CopyState.Stranded))
                        .collect(Collectors.toSet());
            default ->
                Stream.concat(
                                component.copies().stream()
                                        .filter(copy -> component.spread() != null
                                                && (!copy.issue().isEmpty()
                                                        || !copy.undoneWork().isEmpty()))
                                        .map(ComponentStatus.CopyStatus::cluster),
                                Stream.of(CopyState.Serving, CopyState.Stranded, CopyState.Preparing)
                                        .flatMap(state -> clustersWith(component, state)))
                        .limit(1)
                        .collect(Collectors.toSet());
        };
    }

    private static Set<String> clustersOf(ComponentStatus component, SlotState state) {
        return SlotSentences.inState(state, component.slots()).stream()
                .flatMap(slot -> Stream.ofNullable(slot.cluster()))
                .collect(Collectors.toSet());
    }

    private static Stream<String> clustersWith(ComponentStatus component, CopyState state) {
        return component.copies().stream()
                .filter(copy -> copy.state() == state)
                .map(ComponentStatus.CopyStatus::cluster);
    }
}
