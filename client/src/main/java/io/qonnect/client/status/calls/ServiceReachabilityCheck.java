package io.qonnect.client.status.calls;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.status.calls.NetworkPolicyCheck.Direction;
import io.qonnect.client.status.calls.ServiceCallLister.Call;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.ConnectivityDrivers;
import io.qonnect.planner.connectivity.ProxyPathCheck;
import io.qonnect.planner.connectivity.ReachabilityCheck;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Determines whether calls to an application's Services arrive, based on its newest spec and placement. */
record ServiceReachabilityCheck(
        FederationView view, AppKey key, Decision decision, ApplicationSpec spec, CallGraph graph, CopyIndex copies) {

    /**
     * Returns a check of the application's newest spec and placement; empty = the application is deleted, or the lead
     * has not decided on it yet.
     */
    static Optional<ServiceReachabilityCheck> of(FederationView view, AppKey key) {
        Optional<ApplicationSpec> spec =
                Optional.ofNullable(view.wishes().get(key)).flatMap(Wish::wanted);
        return view.decisionState()
                .decision(key)
                .flatMap(decision -> spec.map(wanted -> new ServiceReachabilityCheck(
                        view, key, decision, wanted, new CallGraph(wanted), new CopyIndex(view, key, decision))));
    }

    /** Returns the copies that are Serving or Preparing, but not those of offline sites, whose reports are outdated. */
    List<Copy> activeCopies() {
        return decision.copies().stream()
                .filter(copy -> copy.state() == CopyState.Serving || copy.state() == CopyState.Preparing)
                .filter(copy -> !copy.slot().isSite() || !view.isOffline(copy.cluster()))
                .toList();
    }

    boolean hasDriver(String cluster) {
        return network(cluster).driver() != ConnectivityDriverType.VALUES;
    }

    /**
     * Returns whether a component may pass traffic on to a Service's pods. That is the case if it has an entry, such as
     * an Ingress, or if its manifests contain the Service itself.
     */
    boolean forwardsCalls(ComponentSpec component, ProvidedService service) {
        return component.entry() != null || graph.lists(component.name(), service);
    }

    /**
     * Determines the route of one component's calls to a Service of this application, and what blocks them, if
     * anything.
     *
     * @param calling the check for the caller's application, which may be this one
     * @param provider the component whose pods back the Service
     */
    Call call(ServiceReachabilityCheck calling, Copy caller, ProvidedService service, ComponentSpec provider) {
        String from = caller.cluster();

        ReachabilityCheck reachability = routeCheck(from, provider);
        ServiceRoute route = reachability.routes(from, service.name()).stream()
                .filter(one -> one.component().equals(provider.name()))
                .findFirst()
                .orElse(null);
        String chosen = expectedCluster(provider, from, route);
        boolean foreign = !calling.key.equals(key);
        String name = service.name() + (foreign ? "." + key.namespace() : "");
        String to = route == null ? chosen : route.cluster();
        String way = route != null ? describe(route) : from.equals(chosen) ? ServiceRoute.LOCAL : null;
        boolean unanswered = copies.isDown(provider.name());
        if (provider.runsAtAllSites() && chosen == null) {
            boolean fails = caller.state() == CopyState.Serving
                    && (foreign || graph.isKnownToCall(caller.component(), service));
            return new Call(
                    caller.component(),
                    from,
                    name,
                    null,
                    null,
                    "do not arrive: " + provider.name() + " answers only at its own sites",
                    fails && !copies.of(provider.name()).isEmpty(),
                    unanswered,
                    List.of());
        }
        if (chosen == null || chosen.equals(from)) {
            return new Call(caller.component(), from, name, to, way, null, false, unanswered, List.of());
        }
        ComponentSpec own = calling.spec.component(caller.component()).orElseThrow();
        // calls do not count as failing if neither cluster has a connectivity driver, because the clusters may be
        // connected in a way that QONNECT does not know
        boolean isCalling = caller.state() == CopyState.Serving
                && (foreign || graph.isKnownToCall(own.name(), service))
                && (hasDriver(from) || hasDriver(chosen) || (!foreign && forwardsCalls(own, service)));
        Optional<String> unusable = proxyPaths()
                .whyUnusable(calling.proxyPaths().hasProxy(own.name()), from, service, provider.name(), chosen);
        Optional<String> noWay = reachability.whyNoPath(service, from, chosen).or(() -> unusable);
        Optional<String> dropped = dropped(provider, chosen, calling, own, from, service);
        String obstacle = noWay.map(why -> "have no network path to " + chosen + ": " + why)
                .or(() -> dropped)
                .or(() -> shadowed(service, from))
                .orElseGet(() -> whyNotDelivered(reachability, service, from, chosen, provider));
        boolean arrives = route == null
                ? copies.of(provider.name()).containsKey(from)
                : !((dropped.isPresent() || unusable.isPresent())
                                && route.cluster().equals(chosen))
                        && reachability.whyUnreachable(service, from, route, 1).isEmpty();
        boolean callsFail = isCalling && obstacle != null && !arrives;
        return new Call(caller.component(), from, name, to, way, obstacle, callsFail, unanswered, List.of());
    }

    /** Returns the cluster that should answer a caller; null = none. Of several slots, that is the one which its route uses. */
    private @Nullable String expectedCluster(ComponentSpec provider, String from, @Nullable ServiceRoute route) {
        if (provider.runsAtAllSites()) {
            return copies.runsIn(provider.name(), from) ? from : null;
        }
        List<String> chosen = decision.choicesOf(provider.name()).stream()
                .map(ClusterChoice::cluster)
                .toList();
        if (chosen.size() <= 1) {
            return chosen.isEmpty() ? null : chosen.get(0);
        }
        if (route != null) {
            return route.cluster();
        }
        return chosen.contains(from) ? from : chosen.get(0);
    }

    private ProxyPathCheck proxyPaths() {
        return new ProxyPathCheck(spec, graph, this::proxies, this::network, view::servedApi);
    }

    private Map<String, Boolean> proxies(String component) {
        return copies.of(component).values().stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .findFirst()
                .flatMap(copy -> view.report(copy.cluster(), key.component(component)))
                .map(ComponentReport::proxies)
                .orElse(Map.of());
    }

    private static String describe(ServiceRoute route) {
        return route.way() + (route.insteadOf() == null ? "" : ", instead of " + route.insteadOf());
    }

    private Optional<String> dropped(
            ComponentSpec provider,
            String to,
            ServiceReachabilityCheck calling,
            ComponentSpec caller,
            String from,
            ProvidedService service) {
        // skip routes through the Multi-Cluster Services API, whose implementation may apply the selectors of a
        // NetworkPolicy across clusters
        return ConnectivityDrivers.pathBetween(network(from), network(to), service)
                .filter(way -> way != NetworkPath.CLUSTER_SET)
                .flatMap(way -> isolating(provider, to, Direction.Ingress)
                        .or(() -> calling.isolating(caller, from, Direction.Egress)))
                .map(policy ->
                        "are dropped by " + policy + ", which admits only pods of that cluster: add an ipBlock to it");
    }

    /**
     * Returns a warning if local pods hide a Service's pods in other clusters from the caller. With the Multi-Cluster
     * Services API, the ordinary Service name then reaches only the local pods. Callers need the
     * {@code clusterset.local} name to reach all.
     */
    private Optional<String> shadowed(ProvidedService service, String from) {
        Set<String> providers = graph.providers(service);
        boolean local = decision.choices().stream()
                .anyMatch(choice -> providers.contains(choice.component())
                        && choice.cluster().equals(from));
        return local && network(from).driver() == ConnectivityDriverType.MCS
                ? Optional.of("reach only the pods in " + from + ": with the driver mcs, call " + service.name() + "."
                        + service.namespace() + ".svc.clusterset.local to reach all")
                : Optional.empty();
    }

    /**
     * Returns why a declared route does not deliver calls; null = no known reason. Pods that are not ready are not
     * reported here, but in the state of their component.
     */
    private @Nullable String whyNotDelivered(
            ReachabilityCheck reachability, ProvidedService service, String from, String to, ComponentSpec provider) {
        Optional<String> problem = reachability.problem(from).or(() -> reachability.problem(to));
        if (problem.isPresent()) {
            return "are not linked: " + DisplayFormatter.plain(problem.get());
        }
        int serving = (int) copies.of(provider.name()).values().stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .count();
        boolean judged = reachability.findsEndpoints(from)
                ? serving > 0
                : !reachability.endpoints(to, service.name()).pods().isEmpty();
        return reachability
                .whyUnreachable(service, from, to, serving)
                .filter(why -> judged)
                .map(why -> "do not arrive in " + to + ": " + DisplayFormatter.plain(why))
                .orElse(null);
    }

    /**
     * Creates a {@link ReachabilityCheck} from the routing reports of the caller's cluster, {@code from}, and of every
     * cluster that has the called component.
     */
    private ReachabilityCheck routeCheck(String from, ComponentSpec provider) {
        Set<String> clusters = new TreeSet<>(Set.of(from));
        if (!provider.runsAtAllSites()) {
            clusters.addAll(copies.of(provider.name()).keySet());
        }
        Map<String, LinkReport> reports = new TreeMap<>();
        for (String cluster : clusters) {
            Optional.ofNullable(view.network().links(cluster).get(key))
                    .ifPresent(report -> reports.put(cluster, report));
        }
        return new ReachabilityCheck(reports, this::network);
    }

    private Optional<String> isolating(ComponentSpec component, String cluster, Direction direction) {
        List<ComponentSpec> neighbours = spec.components().stream()
                .filter(one -> one.name().equals(component.name())
                        || copies.of(one.name()).containsKey(cluster))
                .toList();
        // a policy is beside the component that lists it, and goes with every component that shares it
        List<JsonNode> objects = spec.components().stream()
                .flatMap(owner -> owner.manifests().stream()
                        .filter(object -> neighbours.contains(owner)
                                || neighbours.stream()
                                        .anyMatch(one -> one.shared().contains(ObjectIds.of(object)))))
                .toList();
        return NetworkPolicyCheck.isolating(component, objects, direction)
                .map(name -> "NetworkPolicy " + DisplayFormatter.plain(name) + " in " + cluster);
    }

    private ClusterNetwork network(String cluster) {
        return ClusterNetwork.unknown(cluster)
                .with(view.clusters().get(cluster))
                .withPodRanges(view.network().podRanges(cluster));
    }
}
