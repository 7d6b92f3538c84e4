package io.qonnect.client.status.calls;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.AllowedCallers;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.status.ClusterNameList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the calls between the components of an application, each with its clusters and its route. */
public final class ServiceCallLister {
    private static final String PLACEHOLDER = "placeholder";
    private static final String LINKED = "linked";

    private final FederationView view;
    private final ServiceReachabilityCheck own;
    private final Visibility visibility;

    /** Whether one of the application's clusters is set up for routing between clusters. */
    private final boolean linked;

    /** The checks of the applications that are called, which all sites of a caller share. */
    private final Map<AppKey, Optional<ServiceReachabilityCheck>> hosts = new HashMap<>();

    /**
     * The Service calls from one component in one cluster to another component.
     *
     * @param from the caller's cluster
     * @param to the cluster that answers the calls; null = none, or the reader may not view the Service
     * @param way the route, such as {@code node ports}; null = the calls do not arrive
     * @param obstacle why the calls do not reach the cluster chosen for the called component; null = there is no
     *     obstacle
     * @param fails whether the calls are known to fail: the caller serves and is known to make these calls, but no copy
     *     receives them
     * @param unanswered whether the called component is down, whatever the route
     * @param sites the sites whose calls fare alike, of which {@code from} is the first; empty = the call stands for one copy
     */
    public record Call(
            String caller,
            String from,
            String service,
            @Nullable String to,
            @Nullable String way,
            @Nullable String obstacle,
            boolean fails,
            boolean unanswered,
            List<String> sites) {

        /** Returns the calling cluster, or the first few of the calling sites. */
        public String origin() {
            return sites.isEmpty() ? from : ClusterNameList.of(sites);
        }

        private String sentence() {
            return "Calls from " + origin() + " to " + service + " " + obstacle + ".";
        }
    }

    private ServiceCallLister(FederationView view, ServiceReachabilityCheck own, Visibility visibility) {
        this.visibility = visibility;
        this.view = view;
        this.own = own;
        this.linked = own.decision().copies().stream().anyMatch(copy -> own.hasDriver(copy.cluster()));
    }

    /**
     * Returns the Service calls that an application's serving or starting components make.
     *
     * <p>If none of its clusters is set up for routing between clusters, fewer calls by Service name are listed: only
     * those of components that declare {@code connectivity} or that forward calls, as an Ingress does.
     */
    public static List<Call> of(FederationView view, AppKey key) {
        return of(view, key, Visibility.ALL);
    }

    /** Returns an application's calls as a reader may see them who may view only some namespaces. */
    public static List<Call> of(FederationView view, AppKey key, Visibility visibility) {
        FederationView whole = view.withHiddenNamespaces();
        return ServiceReachabilityCheck.of(view.visibility().shows(key) ? whole : view, key)
                .map(own -> mergeSites(own, new ServiceCallLister(whole, own, visibility.and(view.visibility())).all()))
                .orElse(List.of());
    }

    /** Returns the calls that other applications make to this one. */
    public static List<Call> fromOtherApplications(FederationView view, AppKey host) {
        List<Call> calls = new ArrayList<>();
        view.wishes().forEach((key, wish) -> {
            boolean isExternalCaller = wish.wanted().stream()
                    .flatMap(spec -> spec.components().stream())
                    .flatMap(component -> component.foreignServices().stream())
                    .anyMatch(service -> service.application().equals(host));
            (isExternalCaller ? ServiceReachabilityCheck.of(view, key) : Optional.<ServiceReachabilityCheck>empty())
                    .ifPresent(other -> mergeSites(
                                    other, new ServiceCallLister(view, other, Visibility.ALL).callsTo(host))
                            .forEach(c -> calls.add(new Call(
                                    DisplayFormatter.app(key) + "/" + c.caller(),
                                    c.from(),
                                    c.service(),
                                    c.to(),
                                    c.way(),
                                    null,
                                    false,
                                    c.unanswered(),
                                    c.sites()))));
        });
        return calls;
    }

    private List<Call> callsTo(AppKey host) {
        return own.activeCopies().stream()
                .flatMap(caller -> own.graph().foreignServices(caller.component()).stream()
                        .filter(service -> service.application().equals(host))
                        .flatMap(service -> foreign(caller, service)))
                .toList();
    }

    /** Merges the calls of a component's sites that go to one place and fare alike. */
    private static List<Call> mergeSites(ServiceReachabilityCheck own, List<Call> calls) {
        Map<List<Object>, List<Call>> alike = new LinkedHashMap<>();
        for (Call call : calls) {
            Copy caller = own.copies().of(call.caller()).get(call.from());
            List<Object> key = caller == null || !caller.slot().isSite()
                    ? List.of(alike.size())
                    : List.of(
                            call.caller(),
                            call.service(),
                            call.from().equals(call.to()) ? "" : String.valueOf(call.to()),
                            call.obstacle() == null,
                            call.fails());
            alike.computeIfAbsent(key, any -> new ArrayList<>()).add(call);
        }
        return alike.values().stream()
                .map(group -> {
                    Call first = group.get(0);
                    return group.size() == 1
                            ? first
                            : new Call(
                                    first.caller(),
                                    first.from(),
                                    first.service(),
                                    first.to(),
                                    first.way(),
                                    first.obstacle(),
                                    first.fails(),
                                    first.unanswered(),
                                    group.stream().map(Call::from).distinct().toList());
                })
                .toList();
    }

    private Optional<ServiceReachabilityCheck> host(AppKey application) {
        return application.equals(own.key())
                ? Optional.of(own)
                : hosts.computeIfAbsent(application, key -> ServiceReachabilityCheck.of(view, key));
    }

    /**
     * Returns sentences about the calls that cannot reach the cluster chosen for the called component. Failing calls
     * come first.
     */
    public static List<String> obstacles(FederationView view, AppKey key) {
        return of(view, key).stream()
                .filter(call -> call.obstacle() != null)
                .sorted(Comparator.comparing(call -> !call.fails()))
                .map(Call::sentence)
                .distinct()
                .toList();
    }

    /** Returns sentences on the calls that are known to fail now. */
    public static List<String> failures(FederationView view, AppKey key, Visibility visibility) {
        return of(view, key, visibility).stream()
                .filter(Call::fails)
                .map(Call::sentence)
                .distinct()
                .toList();
    }

    private List<Call> all() {

        CallGraph graph = own.graph();
        List<UnroutedCallDetector.UnlinkedCall> unlinked =
                linked ? UnroutedCallDetector.find(own.key(), own.spec(), view.wishes(), visibility) : List.of();
        List<Call> calls = new ArrayList<>();
        for (Copy caller : own.activeCopies()) {
            ComponentSpec component = own.spec().component(caller.component()).orElse(null);
            if (component == null) {
                continue;
            }
            for (ComponentSpec provider : own.spec().components()) {
                List<ProvidedService> named = graph.servicesOf(provider.name()).stream()
                        .filter(service -> graph.providers(service).contains(provider.name()))
                        .filter(service -> !service.isAlias() && graph.calls(component.name(), service))
                        .toList();
                component.connectivity().stream()
                        .filter(dependency -> dependency.target().equals(provider.name()))
                        .filter(dependency -> graph.service(dependency.service())
                                .filter(service -> !service.isAlias() && graph.calls(component.name(), service))
                                .isEmpty())
                        .filter(dependency -> unlinked.stream()
                                .noneMatch(one -> one.caller().equals(component.name())
                                        && one.host().equals(dependency.service())))
                        .forEach(dependency -> calls.add(byPlaceholder(caller, dependency)));
                named.stream()
                        .filter(service ->
                                linked || !component.connectivity().isEmpty() || own.forwardsCalls(component, service))
                        .forEach(service -> calls.add(own.call(own, caller, service, provider)));
            }
            component
                    .foreignServices()
                    .forEach(service -> foreign(caller, service).forEach(calls::add));
            unlinked.stream()
                    .filter(call -> call.caller().equals(component.name()))
                    .forEach(call -> unlinked(caller, call).ifPresent(calls::add));
        }
        return calls;
    }

    private Call byPlaceholder(Copy caller, Dependency dependency) {
        Optional<ProviderBinding> binding = caller.bindings().stream()
                .filter(one -> one.provider().equals(dependency.target()))
                .findFirst();
        return new Call(
                caller.component(),
                caller.cluster(),
                dependency.service(),
                binding.map(ProviderBinding::cluster)
                        .filter(cluster -> !cluster.isEmpty())
                        .orElse(null),
                PLACEHOLDER + binding.map(one -> ": " + one.host()).orElse(""),
                null,
                false,
                own.copies().isDown(dependency.target()),
                List.of());
    }

    /** Returns the calls that QONNECT routes to a Service of another application. */
    private Stream<Call> foreign(Copy caller, CrossAppServiceRef foreign) {
        Stream<Call> calls = host(foreign.application()).stream()
                .flatMap(host -> host.graph().service(foreign.service()).stream()
                        .filter(service -> !service.isAlias()
                                && AllowedCallers.allows(
                                        service, own.key(), own.spec().needsConsent(foreign)))
                        .flatMap(service -> host.graph().providers(service).stream()
                                .flatMap(name -> host.spec().component(name).stream())
                                .map(provider -> host.call(own, caller, service, provider))));
        return visibility.shows(foreign.application())
                ? calls
                : withoutProvider(caller, foreign, calls.toList()).stream();
    }

    /**
     * Merges the calls to a hidden Service into one that says only whether they fail, which the caller's pods notice anyway.
     * The cluster, the way, the obstacle and the number of providers would each tell where the Service runs.
     */
    private Optional<Call> withoutProvider(Copy caller, CrossAppServiceRef foreign, List<Call> calls) {
        // where nothing is linked, a call that is not allowed is not listed, so no other call may be
        if (calls.isEmpty() || !linked) {
            return Optional.empty();
        }
        boolean fails = calls.stream().anyMatch(Call::fails);
        return Optional.of(new Call(
                caller.component(),
                caller.cluster(),
                foreign.host(),
                null,
                fails ? null : LINKED,
                fails ? "do not arrive. Ask an operator or the Service's owner for the reason" : null,
                fails,
                calls.stream().allMatch(Call::unanswered),
                List.of()));
    }

    /** Returns a call that QONNECT does not route. It is blocked if caller and callee are in different clusters. */
    private Optional<Call> unlinked(Copy caller, UnroutedCallDetector.UnlinkedCall call) {
        String from = caller.cluster();
        AppKey host = Objects.requireNonNullElse(call.application(), own.key());
        Optional<ServiceReachabilityCheck> called = host(host);
        List<String> places = called.stream()
                .flatMap(check -> check.decision().choices().stream())
                .filter(choice -> call.providers().contains(choice.component()))
                .map(ClusterChoice::cluster)
                .toList();
        boolean unanswered = !call.providers().isEmpty()
                && call.providers().stream()
                        .allMatch(provider -> called.map(check -> check.copies().isDown(provider))
                                .orElse(false));
        if (places.contains(from)) {
            return Optional.of(new Call(
                    caller.component(),
                    from,
                    call.host(),
                    from,
                    ServiceRoute.LOCAL + ", not linked",
                    null,
                    false,
                    unanswered,
                    List.of()));
        }
        if (places.isEmpty() && !call.providers().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Call(
                caller.component(),
                from,
                call.host(),
                places.isEmpty() ? null : places.get(0),
                null,
                "are not linked, because " + call.why(),
                caller.state() == CopyState.Serving,
                unanswered,
                List.of()));
    }
}
