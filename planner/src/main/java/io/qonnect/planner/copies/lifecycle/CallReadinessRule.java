package io.qonnect.planner.copies.lifecycle;

import io.qonnect.kb.application.ForeignService;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.link.Driver;
import io.qonnect.kb.link.Route;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.ReachabilityCheck;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.copies.draft.ClusterFacts;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ObservedCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a planned move finish only when calls work over the new network paths. A new copy takes over only when its
 * callers can reach it, its own calls arrive, and its entries have addresses. The old copy then serves until every
 * caller has switched. The move waits only for paths and addresses that the old copy has, and at most until the start
 * deadline.
 */
public final class CallReadinessRule {
    /**
     * Interval at which a move is checked again while it waits for a report about another application. Such a report
     * triggers no planning step for the moving application.
     */
    private static final long LOOK_AGAIN_NANOS = 1_000_000_000L;

    private final DecisionDraft draft;
    private final CopyDraft successor;
    private final CallGraph graph;
    private final ReachabilityCheck ways;

    private CallReadinessRule(DecisionDraft draft, CopyDraft successor) {
        this.draft = draft;
        this.successor = successor;
        this.graph = draft.calls();
        this.ways = ways(draft.input.application());
    }

    private ReachabilityCheck ways(AppKey application) {
        return new ReachabilityCheck(draft.input.facts().links().of(application), this::network);
    }

    private ClusterNetwork network(String cluster) {
        ClusterFacts facts = draft.input.facts();
        return facts.links().takesLinks(cluster) ? facts.network(cluster) : ClusterNetwork.unknown(cluster);
    }

    /** Whether a Preparing copy has all the network paths of the copies that it replaces. */
    static boolean mayTakeOver(DecisionDraft draft, CopyDraft copy) {
        return missing(draft, copy).isEmpty();
    }

    /**
     * Describes the first network path that a Preparing copy lacks, as a sentence without a full stop; empty = none.
     */
    public static Optional<String> missing(DecisionDraft draft, CopyDraft copy) {
        CallReadinessRule rule = new CallReadinessRule(draft, copy);
        return draft.copiesOf(copy.component).stream()
                .filter(old -> old != copy && TakeoverRule.works(draft, old))
                .flatMap(
                        old -> Stream.of(rule.missingEntries(old), rule.missingCallers(old), rule.missingProviders(old))
                                .flatMap(reasons -> reasons))
                .findFirst();
    }

    /**
     * Returns why the callers in a cluster still need an old copy although its successor serves; empty = the old copy
     * is not needed. Some network paths can be verified only after the switch: a load balancer is tested by the
     * caller's agent, and an imported Service is confirmed by the cluster set.
     */
    static Optional<String> needs(DecisionDraft draft, String cluster, CopyDraft old, CopyDraft successor) {
        List<Route> routes = draft.input.facts().routes(cluster, draft.input.application()).stream()
                .filter(route -> route.component().equals(old.component))
                .filter(route -> draft.calls()
                        .service(route.service())
                        .filter(service -> provides(draft, old.component, service))
                        .isPresent())
                .toList();
        if (routes.isEmpty()) {
            return Optional.empty();
        }
        CallReadinessRule rule = new CallReadinessRule(draft, successor);
        return routes.stream()
                .flatMap(route -> rule.notSwitched(cluster, route, old).stream())
                .findFirst();
    }

    /**
     * Whether the newest wish has pods that can take over the calls of a route. There are none if, for example, the
     * wish removes the Service or scales its pods to zero. The route then never switches to a new copy, so a move must
     * not wait for that switch.
     */
    static boolean canSwitch(DecisionDraft draft, Route route) {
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
        CopyDraft target = draft.targetCopy(component);
        ObservedCopy observed = target == null || target.before == null ? null : draft.input.seen(target.before);
        boolean scaledToZero = target != null && target.replicas == 0 && observed != null && observed.wanted() == 0;
        return !scaledToZero && draft.calls().providers(service).contains(component);
    }

    /**
     * Returns the clusters from which other applications call this application, except Lost clusters. A cluster that
     * was removed from the federation is not monitored and never becomes Lost, so such a cluster is left out as soon as
     * it is silent.
     */
    static List<String> guestClusters(DecisionDraft draft) {
        ClusterFacts facts = draft.input.facts();
        return facts.links().of(draft.input.application()).entrySet().stream()
                .filter(report -> report.getValue().routes().stream().anyMatch(Route::foreign))
                .map(Map.Entry::getKey)
                .filter(cluster -> facts.state(cluster).heard()
                        || (facts.state(cluster).reachable() && facts.leaving(cluster) == null))
                .toList();
    }

    /**
     * Returns why the callers that are not moving have not yet switched to the successor; empty = all these callers
     * have switched.
     */
    public static Optional<String> notSwitched(DecisionDraft draft, CopyDraft successor) {
        List<CopyDraft> olds = draft.copiesOf(successor.component).stream()
                .filter(old -> old != successor && old.is(CopyState.Serving))
                .toList();
        return Stream.concat(staying(draft).map(copy -> copy.cluster), guestClusters(draft).stream())
                .distinct()
                .filter(cluster -> draft.input.facts().state(cluster).heard())
                .flatMap(cluster -> olds.stream().flatMap(old -> needs(draft, cluster, old, successor).stream()))
                .findFirst();
    }

    /** Returns the serving copies that are not being replaced. A moving copy is checked as part of its own move. */
    private static Stream<CopyDraft> staying(DecisionDraft draft) {
        return draft.all().stream()
                .filter(copy -> copy.is(CopyState.Serving) && draft.isTarget(copy) && draft.reachable(copy))
                .filter(copy -> !draft.isDone(copy.component));
    }

    private Optional<String> notSwitched(String from, Route route, CopyDraft old) {
        Optional<ProvidedService> service = graph.service(route.service());
        Optional<String> why =
                service.flatMap(one -> ways.whyUnreachable(one, from, successor.cluster, serving(old.component)));
        if (route.cluster().equals(old.cluster)) {
            return Optional.of(calls(from, route.service(), why.orElseGet(() -> ways.notApplied(from))));
        }
        return service.filter(
                        one -> route.cluster().equals(successor.cluster) && ways.isReachable(one, from, old.cluster))
                .flatMap(one -> ways.whyUnreachable(one, from, route, serving(old.component)))
                .map(reason -> calls(from, route.service(), reason));
    }

    private Stream<String> missingEntries(CopyDraft old) {
        Map<String, List<String>> had = entries(old);
        return entries(successor).entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty()
                        && !had.getOrDefault(entry.getKey(), List.of()).isEmpty())
                .map(entry -> entry.getKey().replace('/', ' ') + " has no address in " + successor.cluster);
    }

    private Map<String, List<String>> entries(CopyDraft copy) {
        ObservedCopy observed = observed(copy);
        return observed == null ? Map.of() : observed.entries();
    }

    private @Nullable ObservedCopy observed(CopyDraft copy) {
        return draft.input
                .facts()
                .observed(copy.cluster, draft.input.application().component(copy.component));
    }

    /** Returns the calls that reach the old copy and would not reach the new one. */
    private Stream<String> missingCallers(CopyDraft old) {
        return graph.services().stream()
                .filter(service -> provides(draft, successor.component, service))
                .flatMap(service -> callerClusters(service)
                        .filter(from -> routesTo(from, service, old))
                        .flatMap(from -> (ways.findsEndpoints(from)
                                        ? ways.whyNoWay(service, from, successor.cluster)
                                        : ways.whyUnreachable(service, from, successor.cluster, 1))
                                .map(why -> calls(from, service.name(), why)).stream()));
    }

    private Stream<String> callerClusters(ProvidedService service) {
        return Stream.concat(
                        staying(draft)
                                .filter(copy -> graph.calls(copy.component, service))
                                .map(copy -> copy.cluster),
                        guestClusters(draft).stream()
                                .filter(from -> ways.routes(from, service.name()).stream()
                                        .anyMatch(Route::foreign)))
                .distinct();
    }

    private boolean routesTo(String from, ProvidedService service, CopyDraft old) {
        return ways.routes(from, service.name()).stream()
                        .anyMatch(route -> route.component().equals(old.component)
                                && route.cluster().equals(old.cluster))
                && ways.isReachable(service, from, old.cluster);
    }

    /**
     * Returns the calls that the old copy can make and the new copy cannot. A cluster without a connectivity driver is
     * not checked, because the cluster may be connected by means that QONNECT does not know.
     */
    private Stream<String> missingProviders(CopyDraft old) {
        if (network(successor.cluster).driver() == Driver.VALUES) {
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
        List<Route> had = ways.routes(old.cluster, service.name()).stream()
                .filter(route -> ways.isReachable(service, old.cluster, route.cluster()))
                .toList();
        if (had.isEmpty()) {
            return Optional.empty();
        }
        List<Route> has = ways.routes(successor.cluster, service.name());
        if (has.isEmpty()) {
            Optional<String> noWay =
                    ways.whyNoWay(service, successor.cluster, had.get(0).cluster());
            if (noWay.isEmpty() || reachesAnyCopy(service)) {
                return Optional.of(ways.notApplied(successor.cluster));
            }
            // wait only for calls that are known to be made: a wish without `connectivity` allows every call, but most
            // are never made
            return noWay.filter(why -> graph.isKnownToCall(successor.component, service));
        }
        return has.stream()
                .filter(route -> has.size() == 1
                        || had.stream().anyMatch(one -> one.component().equals(route.component())))
                .flatMap(route ->
                        ways.whyUnreachable(service, successor.cluster, route, serving(route.component())).stream())
                .findFirst();
    }

    private boolean reachesAnyCopy(ProvidedService service) {
        return graph.providers(service).stream()
                .flatMap(component -> draft.copiesOf(component).stream())
                .anyMatch(copy -> copy.state.runs()
                        && ways.whyNoWay(service, successor.cluster, copy.cluster)
                                .isEmpty());
    }

    private Optional<String> missingForeign(CopyDraft old, ForeignService service) {
        ReachabilityCheck theirs = ways(service.application());
        boolean had = theirs.routes(old.cluster, service.service()).stream().anyMatch(route -> !route.empty());
        boolean has =
                theirs.routes(successor.cluster, service.service()).stream().anyMatch(route -> !route.empty())
                        && theirs.endpoints(successor.cluster, service.service())
                                .closed()
                                .isEmpty();
        if (!had || has) {
            return Optional.empty();
        }
        draft.wakeAt(draft.input.facts().nanos() + LOOK_AGAIN_NANOS);
        return Optional.of(theirs.problem(successor.cluster)
                .orElse("that cluster has no endpoints of the application " + service.application()));
    }

    private int serving(String component) {
        return (int) draft.copiesOf(component).stream()
                .filter(copy -> copy.is(CopyState.Serving))
                .count();
    }

    private static String calls(String from, String service, String why) {
        return "calls from " + from + " to " + service + " would fail: " + why;
    }
}
