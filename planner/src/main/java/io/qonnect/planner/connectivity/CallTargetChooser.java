package io.qonnect.planner.connectivity;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the copies that receive one cluster's calls to a Service. Within a slot, {@link CallTargetRanking} decides, so
 * that an old copy loses its calls to its successor. Between slots, the nearest copy that serves and has endpoints wins.
 */
final class CallTargetChooser {
    private static final List<CopyState> STATES =
            List.of(CopyState.Serving, CopyState.Preparing, CopyState.Draining, CopyState.Stranded);

    private static final Comparator<CallTarget> FITNESS = Comparator.comparing(CallTarget::empty)
            .thenComparingInt(target -> STATES.indexOf(target.copy().state()));

    private final Decision decision;
    private final ProvidedService service;
    private final ServiceBackends copies;
    private final ClusterNetwork localNetwork;
    private final LinkPlanningContext context;
    private final ConnectivityDriver driver;

    CallTargetChooser(
            Decision decision,
            ProvidedService service,
            ServiceBackends copies,
            String cluster,
            LinkPlanningContext context,
            ConnectivityDriver driver) {
        this.decision = decision;
        this.service = service;
        this.copies = copies;
        this.localNetwork = context.network(cluster);
        this.context = context;
        this.driver = driver;
    }

    /**
     * Returns the copy to call for each component that has pods of the Service. If a new version gives the pods to
     * another component, the old component receives the calls until the new one serves and has endpoints.
     */
    List<CallTarget> choose() {
        List<CallTarget> desiredTargets = copies.components().stream()
                .flatMap(component -> best(copies.providersOf(component)).stream())
                .toList();
        boolean served = desiredTargets.stream()
                .anyMatch(one -> !one.empty() && one.copy().state() == CopyState.Serving);
        return best(served ? List.of() : copies.former())
                .filter(former -> !former.empty() || desiredTargets.isEmpty())
                .map(List::of)
                .orElseGet(() -> desiredTargets.stream()
                        .map(target -> target.withoutPodsCalledElsewhere(desiredTargets))
                        .toList());
    }

    /** Returns the best copy of the best slot, with that of the second best slot as its runner-up; empty = none is reachable. */
    private Optional<CallTarget> best(List<Copy> alternatives) {
        Map<String, List<Copy>> bySlot = alternatives.stream()
                .collect(Collectors.groupingBy(
                        copy -> Objects.requireNonNullElse(copy.slotId(), ""), TreeMap::new, Collectors.toList()));
        List<CallTarget> offered = bySlot.values().stream()
                .flatMap(slot -> bestInSlot(slot).stream())
                .toList();
        if (offered.size() < 2) {
            return offered.stream().findFirst();
        }
        CallTarget first = nearestOfFittest(offered);
        List<CallTarget> others = offered.stream()
                .filter(other -> !other.empty() && !other.cluster().equals(first.cluster()))
                .toList();
        return Optional.of(
                others.isEmpty() || driver.findsEndpoints() ? first : first.withRunnerUp(nearestOfFittest(others)));
    }

    private CallTarget nearestOfFittest(List<CallTarget> offered) {
        Comparator<CallTarget> fitness = FITNESS.thenComparing(this::isOnStandby);
        CallTarget fittest = Collections.min(offered, fitness);
        List<CallTarget> equallyFit = offered.stream()
                .filter(target -> fitness.compare(target, fittest) == 0)
                .toList();
        List<String> clusters = equallyFit.stream().map(CallTarget::cluster).toList();
        String caller = localNetwork.cluster();
        List<String> previous =
                context.previousTargets(caller, service.name(), fittest.copy().component());
        return equallyFit.get(clusters.indexOf(new NearestProviderFinder(caller, context).among(clusters, previous)));
    }

    /** Returns the best reachable copy that has a ready endpoint, else the best reachable copy; empty = none is reachable. */
    private Optional<CallTarget> bestInSlot(List<Copy> alternatives) {
        List<CallTarget> ranked = reached(CallTargetRanking.of(decision, alternatives));
        List<CallTarget> reached = ranked.isEmpty() ? reached(CallTargetRanking.lastResort(alternatives)) : ranked;
        return reached.stream()
                .filter(callTarget -> !callTarget.empty())
                .min(Comparator.comparing(this::isOnStandby))
                .or(() -> reached.stream().findFirst());
    }

    /** Whether another cluster has yet to confirm that its mesh passes calls on to a copy. All Services of the copy count, since they switch together. */
    private boolean isOnStandby(CallTarget target) {
        CallGraph graph = context.calls(target.copy().generation());
        Stream<ProvidedService> ofCopy = graph.services().stream()
                .filter(any -> graph.providers(any).contains(target.copy().component()));
        return target.link().way() != NetworkPath.LOCAL
                && Stream.concat(Stream.of(service), ofCopy)
                        .anyMatch(any ->
                                context.endpoints(target.cluster(), any.name()).standby());
    }

    private List<CallTarget> reached(List<Copy> ranked) {
        List<CallTarget> reached = new ArrayList<>();
        for (Copy copy : ranked) {
            ClusterNetwork to = context.network(copy.cluster());
            ConnectivityDrivers.link(localNetwork, to, service, context.endpoints(to.cluster(), service.name()))
                    .ifPresent(link -> {
                        boolean reported = switch (link.way()) {
                            case MESH, CLUSTER_SET -> false;
                            case LOCAL -> !driver.findsEndpoints() && copies.hasAlternatives();
                            default -> true;
                        };
                        reached.add(new CallTarget(
                                copy, link, reported && link.endpoints().isEmpty(), null));
                    });
        }
        return reached;
    }
}
