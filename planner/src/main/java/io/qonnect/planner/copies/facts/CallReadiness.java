package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.ReachabilityCheck;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says whether calls work over the network paths of a planned move. A new copy takes over only when its callers can
 * reach it, its own calls arrive, and its entries have addresses. The old copy then serves until every caller has
 * switched. The move waits only for paths and addresses that the old copy has, and at most until the start deadline.
 */
public final class CallReadiness {
    /**
     * Interval at which a move is checked again while it waits for a report about another application. Such a report
     * triggers no planning step for the moving application.
     */
    private static final long LOOK_AGAIN_NANOS = 1_000_000_000L;

    private final DecisionDraft draft;
    private final CopyDraft successor;
    private final CallGraph graph;
    private final ReachabilityCheck reachability;

    private CallReadiness(DecisionDraft draft, CopyDraft successor) {
        this.draft = draft;
        this.successor = successor;
        this.graph = draft.calls();
        this.reachability = reachabilityOf(draft.input.application());
    }

    private ReachabilityCheck reachabilityOf(AppKey application) {
        return new ReachabilityCheck(draft.input.facts().links().of(application), this::network);
    }

    private ClusterNetwork network(String cluster) {
        PlanningContext context = draft.input.facts();
        return context.links().takesLinks(cluster) ? context.network(cluster) : ClusterNetwork.unknown(cluster);
    }

    /** Whether a Preparing copy can receive and make all the calls that the copies it replaces can. */
    static boolean mayTakeOver(DecisionDraft draft, CopyDraft copy) {
        return missing(draft, copy).isEmpty();
    }

    /**
     * Describes the first network path that a Preparing copy lacks, as a sentence without a full stop; empty = none.
     */
    public static Optional<String> missing(DecisionDraft draft, CopyDraft copy) {
        CallReadiness readiness = new CallReadiness(draft, copy);
        Stream<String> ofPredecessors = draft.copiesOf(copy.slot()).stream()
                .filter(old -> old != copy
                        && (WorkingCopies.works(draft, old)
                                || (ComponentData.hasData(draft, old) && RecentState.mayStillServe(draft, old))))
                .flatMap(old -> Stream.of(
                                RecentState.missingAddress(draft, old, copy).stream(),
                                CopyProxies.lostProxy(draft, copy).stream(),
                                readiness.missingCallers(old),
                                readiness.missingProviders(old))
                        .flatMap(reasons -> reasons));
        // callers switch to a further copy as soon as it serves, so that copy needs the calls that the others make
        return Stream.concat(
                        ofPredecessors, SlotSet.workingSiblings(draft, copy).flatMap(readiness::missingProviders))
                .findFirst();
    }

    /**
     * Returns why the callers in a cluster still need an old copy although its successor serves; empty = the old copy
     * is not needed. Some network paths can be verified only after the switch: a load balancer is tested by the
     * caller's agent, and an imported Service is confirmed by the cluster set.
     */
    public static Optional<String> needs(DecisionDraft draft, String cluster, CopyDraft old, CopyDraft successor) {
        List<ServiceRoute> routes = draft.input.facts().routes(cluster, draft.input.application()).stream()
                .filter(route -> route.component().equals(old.component))
                .filter(route -> draft.calls()
                        .service(route.service())
                        .filter(service -> provides(draft, old.component, service))
                        .isPresent())
                .toList();
        if (routes.isEmpty()) {
            return Optional.empty();
        }
        CallReadiness readiness = new CallReadiness(draft, successor);
        return routes.stream()
                .flatMap(route -> readiness.notSwitched(cluster, route, old).stream())
                .findFirst();
    }

    /**
     * Whether the newest wish has pods that can take over the calls of a route. There are none if, for example, the
     * version removes the Service or scales its pods to zero. The route then never switches to a new copy, so a move
     * must not wait for that switch.
     */
    public static boolean canSwitch(DecisionDraft draft, ServiceRoute route) {
        CallGraph graph = draft.calls();
        return graph.service(route.service())
                .filter(service -> graph.providers(service).contains(route.component())
                        ? provides(draft, route.component(), service)
                        : !graph.workloads(service).isEmpty()
                                && graph.providers(service).stream().anyMatch(other -> provides(draft, other, service)))
                .isPresent();
    }

    /**
     * Whether a component should have running pods behind a Service. A component with zero replicas counts only if an
     * autoscaler has scaled it up, or if its copy has no report yet.
     */
    private static boolean provides(DecisionDraft draft, String component, ProvidedService service) {
        CopyDraft target = draft.targetCopy(Slot.first(component));
        ObservedCopy observed = target == null || target.before == null ? null : draft.input.seen(target.before);
        boolean scaledToZero = target != null && target.replicas() == 0 && observed != null && observed.wanted() == 0;
        return !scaledToZero && draft.calls().providers(service).contains(component);
    }

    /**
     * Returns the clusters from which other applications call this application, except Lost clusters. An unregistered
     * cluster is not monitored and never becomes Lost, so such a cluster is left out as soon as it is silent.
     */
    private static List<String> externalCallerClusters(DecisionDraft draft) {
        PlanningContext context = draft.input.facts();
        return clustersWithForeignRoutes(draft)
                .filter(cluster -> context.state(cluster).receivesHeartbeats()
                        || (context.state(cluster).reachable()
                                && context.leaving(cluster).isEmpty()))
                .toList();
    }

    /** Returns the clusters from which other applications call this application. A Lost cluster counts for one progress deadline. */
    public static List<String> possibleExternalCallerClusters(DecisionDraft draft) {
        PlanningContext context = draft.input.facts();
        Stream<String> justLost = clustersWithForeignRoutes(draft)
                .filter(cluster -> !context.state(cluster).reachable()
                        && !draft.triggers.hasPassed(context.stateSince(cluster)
                                + draft.input.limits().progressDeadline()));
        return Stream.concat(externalCallerClusters(draft).stream(), justLost).toList();
    }

    private static Stream<String> clustersWithForeignRoutes(DecisionDraft draft) {
        return draft.input.facts().links().of(draft.input.application()).entrySet().stream()
                .filter(report -> report.getValue().routes().stream().anyMatch(ServiceRoute::foreign))
                .map(Map.Entry::getKey);
    }

    /**
     * Returns why some cluster's callers still need the copy that {@code successor} replaces; empty = all have
     * switched. Callers that are moving themselves are not checked, nor are sites: one broken site must not veto the move.
     */
    public static Optional<String> notSwitched(DecisionDraft draft, CopyDraft successor) {
        List<CopyDraft> oldCopies = draft.copiesOf(successor.slot()).stream()
                .filter(old -> old != successor && old.is(CopyState.Serving))
                .toList();
        return Stream.concat(
                        nonMovingCopies(draft)
                                .filter(copy -> !copy.slot().isSite())
                                .map(copy -> copy.cluster),
                        externalCallerClusters(draft).stream())
                .distinct()
                .filter(cluster -> draft.input.facts().state(cluster).receivesHeartbeats())
                .flatMap(cluster -> oldCopies.stream().flatMap(old -> needs(draft, cluster, old, successor).stream()))
                .findFirst();
    }

    /** Returns the serving copies that are not being replaced. A moving copy is checked as part of its own move. */
    private static Stream<CopyDraft> nonMovingCopies(DecisionDraft draft) {
        return draft.all().stream()
                .filter(copy -> copy.is(CopyState.Serving) && draft.isTarget(copy) && draft.isReachable(copy))
                .filter(copy -> !draft.isDone(copy.slot()));
    }

    private Optional<String> notSwitched(String from, ServiceRoute route, CopyDraft old) {
        Optional<ProvidedService> service = graph.service(route.service());
        Optional<String> why = service.flatMap(
                one -> reachability.whyUnreachable(one, from, successor.cluster, serving(old.component)));
        if (route.cluster().equals(old.cluster)) {
            return Optional.of(calls(
                    from,
                    route.service(),
                    why.orElseGet(() -> reachability.notApplied(
                            reachability
                                            .endpoints(successor.cluster, route.service())
                                            .standby()
                                    ? successor.cluster
                                    : from))));
        }
        return service.filter(one -> route.cluster().equals(successor.cluster) && wasReachable(one, from, old.cluster))
                .flatMap(one -> reachability.whyUnreachable(one, from, route, serving(old.component)))
                .map(reason -> calls(from, route.service(), reason));
    }

    /** Whether calls from one cluster reach a Service in another, or did until its pods failed a moment ago. */
    private boolean wasReachable(ProvidedService service, String from, String to) {
        return reachability.isReachable(service, from, to)
                || (reachability.whyNoPath(service, from, to).isEmpty()
                        && RecentState.hasJustLostEndpoints(draft, draft.input.application(), to, service.name()));
    }

    /** Returns a message for each call that reaches the old copy but would not reach the new one. */
    private Stream<String> missingCallers(CopyDraft old) {
        return graph.services().stream()
                .filter(service -> provides(draft, successor.component, service))
                .flatMap(service -> callerClusters(service)
                        .filter(from -> routesTo(from, service, old) || maySwitchTo(from, service, old))
                        .flatMap(from -> (reachability.findsEndpoints(from)
                                        ? reachability.whyNoPath(service, from, successor.cluster)
                                        : reachability.whyUnreachable(service, from, successor.cluster, 1))
                                .map(why -> calls(from, service.name(), why)).stream()));
    }

    private Stream<String> callerClusters(ProvidedService service) {
        return Stream.concat(
                        nonMovingCopies(draft)
                                .filter(copy -> graph.calls(copy.component, service))
                                .map(copy -> copy.cluster),
                        externalCallerClusters(draft).stream()
                                .filter(from -> reachability.routes(from, service.name()).stream()
                                        .anyMatch(ServiceRoute::foreign)))
                .distinct();
    }

    private boolean routesTo(String from, ProvidedService service, CopyDraft old) {
        return reachability.routes(from, service.name()).stream()
                        .anyMatch(route -> route.component().equals(old.component)
                                && route.cluster().equals(old.cluster))
                && wasReachable(service, from, old.cluster);
    }

    /**
     * Whether callers that use another slot could switch to the old copy, and have a path to the new one. A new copy that they
     * cannot reach would leave them without this slot when their own fails.
     */
    private boolean maySwitchTo(String from, ProvidedService service, CopyDraft old) {
        return SlotSet.siblingsOf(draft, old.slot()).findAny().isPresent()
                && reachability.routes(from, service.name()).stream()
                        .anyMatch(route -> route.component().equals(old.component))
                && wasReachable(service, from, old.cluster)
                && reachability.whyNoPath(service, from, successor.cluster).isEmpty();
    }

    /** Returns a message for each call that the old copy can make and the new copy cannot. A cluster without a
     * connectivity driver is not checked, because the cluster may be connected by means that QONNECT does not know.
     */
    private Stream<String> missingProviders(CopyDraft old) {
        if (network(successor.cluster).driver() == ConnectivityDriverType.VALUES) {
            return Stream.empty();
        }
        return Stream.concat(
                graph.services().stream()
                        .filter(service -> graph.calls(successor.component, service))
                        .flatMap(service ->
                                missingProvider(old, service)
                                        .map(why -> calls(successor.cluster, service.name(), why))
                                        .stream()),
                graph.foreignServices(successor.component).stream()
                        .flatMap(service ->
                                missingForeign(old, service)
                                        .map(why -> calls(successor.cluster, service.host(), why))
                                        .stream()));
    }

    private Optional<String> missingProvider(CopyDraft old, ProvidedService service) {
        List<ServiceRoute> previous = reachability.routes(old.cluster, service.name()).stream()
                .filter(route -> wasReachable(service, old.cluster, route.cluster()))
                .toList();
        if (previous.isEmpty()) {
            return Optional.empty();
        }
        List<ServiceRoute> has = reachability.routes(successor.cluster, service.name());
        if (has.isEmpty() && isOnlyAtOtherSites(service)) {
            // no route will ever come, so wait only for calls that are known to be made
            return Optional.of("only the sites of that Service can call it, and " + successor.cluster + " is none")
                    .filter(why -> graph.isKnownToCall(successor.component, service));
        }
        if (has.isEmpty()) {
            Optional<String> noWay = reachability.whyNoPath(
                    service, successor.cluster, previous.get(0).cluster());
            if (noWay.isEmpty() || reachesAnyCopy(service)) {
                return Optional.of(reachability.notApplied(successor.cluster));
            }
            // wait only for calls that are known to be made: a wish without `connectivity` allows every
            // call, but most are never made
            return noWay.filter(why -> graph.isKnownToCall(successor.component, service));
        }
        return has.stream()
                .filter(route -> has.size() == 1
                        || previous.stream().anyMatch(one -> one.component().equals(route.component())))
                .flatMap(route ->
                        reachability
                                .whyUnreachable(service, successor.cluster, route, serving(route.component()))
                                .stream())
                .findFirst();
    }

    /** Whether a Service belongs to components with {@code clusters: All}, of which none runs beside the new copy. */
    private boolean isOnlyAtOtherSites(ProvidedService service) {
        return graph.isLocalToSites(service)
                && graph.providers(service).stream()
                        .map(provider -> draft.copy(provider, successor.cluster))
                        .noneMatch(local -> local != null && local.state().runs());
    }

    private boolean reachesAnyCopy(ProvidedService service) {
        return graph.providers(service).stream()
                .flatMap(component -> draft.copiesInAllSlots(component).stream())
                .anyMatch(copy -> copy.state().runs()
                        && reachability
                                .whyNoPath(service, successor.cluster, copy.cluster)
                                .isEmpty());
    }

    private Optional<String> missingForeign(CopyDraft old, CrossAppServiceRef service) {
        ReachabilityCheck providerReachability = reachabilityOf(service.application());
        boolean previous = providerReachability.routes(old.cluster, service.service()).stream()
                .anyMatch(route -> !route.empty()
                        || RecentState.hasJustLostEndpoints(
                                draft, service.application(), route.cluster(), service.service()));
        boolean has = providerReachability.routes(successor.cluster, service.service()).stream()
                        .anyMatch(route -> !route.empty())
                && providerReachability
                        .endpoints(successor.cluster, service.service())
                        .closed()
                        .isEmpty();
        if (!previous || has) {
            return Optional.empty();
        }
        draft.triggers.wakeAt(draft.input.facts().nanos() + LOOK_AGAIN_NANOS);
        // everybody who may view the caller reads this reason, and the agent's error may name any Service of the
        // provider
        if (!service.application().namespace().equals(draft.input.application().namespace())) {
            return Optional.of("that cluster has no endpoints of it");
        }
        return Optional.of(providerReachability
                .problem(successor.cluster)
                .orElse("that cluster has no endpoints of the application " + service.application()));
    }

    private int serving(String component) {
        return (int) draft.copiesInAllSlots(component).stream()
                .filter(copy -> copy.is(CopyState.Serving))
                .count();
    }

    /** Describes failing calls. A cluster in which only other applications run is not named, since those may be a neighbour's. */
    private String calls(String from, String service, String why) {
        return draft.all().stream().anyMatch(copy -> copy.cluster.equals(from))
                ? "calls from " + from + " to " + service + " would fail: " + why
                : "calls from another application to " + service
                        + " would fail; an operator finds the reason with doctor";
    }
}
