package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.planner.connectivity.UnreachableClusterPairs;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.joint.RoundTripTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the Required {@code maxLatency} and the network paths of a spread component's calls. Its slots are chosen one
 * by one, so the other components count where they are, each with its nearest copy.
 */
public final class SlotConnections {
    private SlotConnections() {}

    /** Returns why the calls that a slot makes would not work from a cluster. */
    public static Optional<ClusterRejection> refusal(DecisionDraft draft, Slot slot, String cluster) {
        ComponentSpec component = draft.slots.spec(slot);
        return component.runsInOneCluster() ? Optional.empty() : refusalOfCalls(draft, component, cluster);
    }

    /** Returns why calls to or from a slot that work in its present cluster would not work in another one. */
    public static Optional<ClusterRejection> harmOfMove(DecisionDraft draft, Slot slot, String from, String to) {
        ComponentSpec component = draft.slots.spec(slot);
        return refusalOfCalls(draft, component, to)
                .filter(refusal -> refusalOfCalls(draft, component, from).isEmpty())
                .or(() -> harmToCallers(draft, slot, from, to));
    }

    /** Returns why the calls of a component would not work from a cluster, while its providers stay where they are. */
    public static Optional<ClusterRejection> refusalOfCalls(
            DecisionDraft draft, ComponentSpec component, String cluster) {
        Stream<ClusterRejection> ofComponents = component.connectivity().stream()
                .flatMap(call ->
                        refusal(draft, component.name(), cluster, call, SlotSet.chosenClusters(draft, call.target()))
                                .stream());
        Stream<ClusterRejection> ofAddresses = component.addresses().stream()
                .filter(called -> !isWithin(draft, called.maxLatency(), cluster, called.address()))
                .map(called -> tooFar(component.name(), cluster, called.address(), called.maxLatency()));
        return Stream.concat(ofComponents, ofAddresses).findFirst();
    }

    /** Returns why a slot must not go from one cluster to another for a better score: a caller that it suits now would have no copy that does. */
    public static Optional<ClusterRejection> harmToCallers(DecisionDraft draft, Slot slot, String from, String to) {
        List<String> now = SlotSet.chosenClusters(draft, slot.component());
        List<String> then =
                now.stream().map(cluster -> cluster.equals(from) ? to : cluster).toList();
        for (ComponentSpec caller : draft.input.spec().components()) {
            for (Dependency call : caller.connectivity()) {
                List<String> origins = call.target().equals(slot.component())
                        ? SlotSet.chosenClusters(draft, caller.name())
                        : List.of();
                Optional<ClusterRejection> harm = origins.stream()
                        .filter(origin ->
                                refusal(draft, caller.name(), origin, call, now).isEmpty())
                        .flatMap(origin -> refusal(draft, caller.name(), origin, call, then).stream())
                        .findFirst();
                if (harm.isPresent()) {
                    return harm.map(rejection -> new ClusterRejection(to, rejection.code(), rejection.text()));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<ClusterRejection> refusal(
            DecisionDraft draft, String caller, String from, Dependency call, List<String> providers) {
        // a provider that is lost says nothing about the place of its successor
        List<String> known = providers.stream()
                .filter(cluster -> draft.input.facts().state(cluster).reachable())
                .toList();
        List<String> reached = known.stream()
                .filter(to -> hasPath(draft, caller, call, from, to))
                .toList();
        if (known.isEmpty() || reached.stream().anyMatch(to -> isWithin(draft, call.maxLatency(), from, to))) {
            return Optional.empty();
        }
        return Optional.of(
                reached.isEmpty()
                        ? new ClusterRejection(
                                from,
                                PendingComponent.NO_NETWORK_PATH,
                                caller + " in " + from + " has no network path to " + call.target() + " in "
                                        + String.join(" or ", known))
                        : tooFar(caller, from, call.target(), call.maxLatency()));
    }

    private static boolean hasPath(DecisionDraft draft, String caller, Dependency call, String from, String to) {
        draft.triggers.await(AwaitedChange.NETWORK_PATHS);
        ClusterNetwork one = draft.input.facts().network(from);
        ClusterNetwork other = draft.input.facts().network(to);
        return !UnreachableClusterPairs.lacksPath(one, other)
                || !UnreachableClusterPairs.isCalledByName(draft.calls(), caller, call);
    }

    private static boolean isWithin(DecisionDraft draft, Dependency.@Nullable Limit limit, String from, String to) {
        if (limit == null || limit.preferred() || from.equals(to)) {
            return true;
        }
        draft.triggers.await(AwaitedChange.ROUND_TRIP_TIMES);
        RoundTripTime distance = draft.input.facts().distance(from, to);
        return distance != null && distance.millis() <= limit.millis();
    }

    private static ClusterRejection tooFar(
            String caller, String from, String called, Dependency.@Nullable Limit limit) {
        return new ClusterRejection(
                from,
                PendingComponent.TOO_FAR,
                caller + " in " + from + " is not known to reach " + called + " within maxLatency "
                        + Objects.requireNonNull(limit).text());
    }
}
