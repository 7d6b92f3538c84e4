package io.qonnect.client.status.calls;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.HostReferenceScanner;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.AllowedCallers;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns the publisher of an application about calls that will not work across clusters. The warnings are derived from
 * the specs alone, not from the state of clusters.
 */
public final class UnroutedCallDetector {
    private UnroutedCallDetector() {}

    /**
     * A call that appears in the manifests but is not routed between clusters, so that it works only while both ends are in one cluster.
     *
     * @param caller the calling component
     * @param application the application of the Service; null = the caller's own
     * @param providers the components that have the Service; empty = there is no such Service, or it is hidden
     * @param why the reason and what to do, without a full stop
     * @param hidden whether the reader may not view the Service's namespace. Such a call is the same whether the Service exists or not
     */
    public record UnlinkedCall(
            String caller,
            @Nullable AppKey application,
            String host,
            Set<String> providers,
            String why,
            boolean hidden) {

        private Warning warning() {
            WarningCode code = hidden
                    ? WarningCode.CALLS_NOT_ALLOWED
                    : providers.isEmpty() ? WarningCode.CALLS_LEAD_NOWHERE : WarningCode.CALLS_ONLY_LOCAL;
            return code.of(caller, host, why);
        }
    }

    /** Returns a warning for each Service whose calls stop working with a new version of an application. */
    public static List<Warning> ended(ApplicationSpec before, ApplicationSpec after) {
        CallGraph old = new CallGraph(before);
        CallGraph next = new CallGraph(after);
        List<String> both = after.components().stream()
                .map(ComponentSpec::name)
                .filter(name -> before.component(name).isPresent())
                .toList();
        List<Warning> warnings = new ArrayList<>();
        for (ProvidedService service : old.services()) {
            Optional<ProvidedService> now = listed(after)
                    .filter(one -> one.name().equals(service.name()))
                    .findFirst();
            List<String> callers = both.stream()
                    .filter(caller -> old.calls(caller, service) && !stillReaches(next, caller, now))
                    .toList();
            if (callers.isEmpty()) {
                continue;
            }

            warnings.add(
                    now.isEmpty()
                            ? WarningCode.SERVICE_REMOVED.of(callers, service.name())
                            : WarningCode.LINK_ENDS.of(
                                    callers,
                                    service.name(),
                                    CallGraph.whyNeverLinked(now.get()).orElseGet(() -> notNamed(next, now.get()))));
        }
        for (String caller : both) {
            old.foreignServices(caller).stream()
                    .filter(service -> !next.foreignServices(caller).contains(service))
                    .forEach(service -> warnings.add(WarningCode.FOREIGN_LINK_ENDS.of(caller, service.host())));
        }
        return warnings;
    }

    /**
     * Whether a component can still call a Service in the new version. It can if it has the Service's manifest or pods,
     * if its calls are routed between clusters, or if it gets the address from a placeholder.
     */
    private static boolean stillReaches(CallGraph next, String caller, Optional<ProvidedService> service) {
        return service.filter(one -> one.component().name().equals(caller)
                        || next.providers(one).contains(caller)
                        || (CallGraph.whyNeverLinked(one).isEmpty() && next.calls(caller, one))
                        || next.usesPlaceholderFor(caller, one))
                .isPresent();
    }

    /**
     * Returns a warning for each call that an application is known to make and that is not routed between clusters.
     *
     * @param others the newest versions of all applications
     */
    public static List<Warning> unlinked(AppKey application, ApplicationSpec spec, Map<AppKey, Wish> others) {
        return find(application, spec, others, Visibility.ALL).stream()
                .map(UnlinkedCall::warning)
                .toList();
    }

    /** Returns the warnings of {@link #unlinkedInPreview} for the reader of a view. */
    public static List<Warning> unlinkedInView(AppKey application, ApplicationSpec spec, FederationView view) {
        return unlinkedInPreview(application, spec, view.withHiddenNamespaces().wishes(), view.visibility());
    }

    /** Returns the calls that appear in an application's spec or manifests but are not routed between clusters. */
    static List<UnlinkedCall> find(
            AppKey application, ApplicationSpec spec, Map<AppKey, Wish> others, Visibility visibility) {
        CallGraph graph = new CallGraph(spec);
        List<ProvidedService> services = listed(spec).toList();
        List<UnlinkedCall> found = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            String caller = component.name();
            for (ProvidedService service : services) {
                Optional<String> never =
                        CallGraph.whyNeverLinked(service).or(() -> whyLocal(graph, service, component));
                Set<String> providers = providers(graph, service);
                if ((never.isPresent() || !graph.calls(caller, service))
                        && !providers.contains(caller)
                        && graph.isKnownToCall(caller, service)) {
                    String why = never.orElseGet(() -> notNamed(graph, service));
                    found.add(new UnlinkedCall(caller, null, service.name(), providers, why, false));
                }
            }
            found.addAll(foreign(application, spec, component, graph.mentions(caller), others, visibility));
            hidden(application, spec, component, others, visibility).forEach(found::add);
        }
        return found;
    }

    /**
     * Returns a component's calls to other visible applications that are not routed between clusters, or whose Service does not
     * exist.
     */
    private static List<UnlinkedCall> foreign(
            AppKey application,
            ApplicationSpec spec,
            ComponentSpec caller,
            HostReferenceScanner mentions,
            Map<AppKey, Wish> others,
            Visibility visibility) {
        Set<String> namespaces = new HashSet<>(mentions.namespaces());
        if (namespaces.remove("")) {
            namespaces.add(application.namespace());
        }
        Set<AppKey> keys = new TreeSet<>();
        caller.foreignServices().forEach(service -> keys.add(service.application()));
        if (!namespaces.isEmpty()) {
            others.keySet().stream()
                    .filter(key -> namespaces.contains(key.namespace()))
                    .forEach(keys::add);
        }
        keys.remove(application);
        keys.removeIf(key -> !visibility.shows(key));
        List<UnlinkedCall> found = new ArrayList<>();
        List<CrossAppServiceRef> missing = new ArrayList<>(caller.foreignServices());
        missing.removeIf(service -> !visibility.shows(service.application()));
        for (AppKey key : keys) {
            ApplicationSpec other =
                    Optional.ofNullable(others.get(key)).flatMap(Wish::wanted).orElse(null);
            if (other == null) {
                continue;
            }
            for (ProvidedService service : listed(other).toList()) {
                CrossAppServiceRef foreign = new CrossAppServiceRef(key, service.name());
                boolean named = caller.foreignServices().contains(foreign);
                missing.remove(foreign);
                boolean mentioned = key.namespace().equals(application.namespace())
                        ? mentions.mentions(service.manifest())
                        : mentions.mentionsWithNamespace(service.manifest());
                whyNotLinked(application, foreign, service, named, spec.needsConsent(foreign))
                        .or(() -> named && other.hasSpread()
                                ? whyLocal(new CallGraph(other), service, caller)
                                : Optional.empty())
                        .filter(why -> named || mentioned)
                        .ifPresent(why -> found.add(new UnlinkedCall(
                                caller.name(),
                                key,
                                foreign.host(),
                                providers(new CallGraph(other), service),
                                why,
                                false)));
            }
        }
        missing.forEach(service -> found.add(new UnlinkedCall(
                caller.name(),
                service.application(),
                service.host(),
                Set.of(),
                "no other application " + name(service.application()) + " with a Service " + service.service()
                        + " is published",
                false)));
        return found;
    }

    private static Optional<String> whyNotLinked(
            AppKey caller, CrossAppServiceRef foreign, ProvidedService service, boolean named, boolean needsConsent) {
        if (!AllowedCallers.allows(service, caller, needsConsent)) {
            return Optional.of(
                    AllowedCallers.isAnnotated(service)
                            ? "its annotation " + CrossAppServiceRef.CALLERS + " does not name " + name(caller)
                            : "calls between tenants need the owner's consent. Annotate the Service with "
                                    + CrossAppServiceRef.CALLERS + ": " + name(caller));
        }
        return CallGraph.whyNeverLinked(service)
                .or(() -> named
                        ? Optional.empty()
                        : Optional.of("it belongs to another application. Add {application: "
                                + name(foreign.application()) + ", service: " + foreign.service()
                                + "} to the caller's connectivity"));
    }

    /** Returns why a caller that may run anywhere cannot rely on a Service of sites; empty = the Service is linked, or the caller runs at sites too. */
    private static Optional<String> whyLocal(CallGraph graph, ProvidedService service, ComponentSpec caller) {
        return !caller.runsAtAllSites() && graph.isLocalToSites(service)
                ? Optional.of("its pods have clusters: All, and a site's Services can be called only at that site")
                : Optional.empty();
    }

    private static Set<String> providers(CallGraph graph, ProvidedService service) {
        Set<String> providers = graph.providers(service);
        return providers.isEmpty() ? Set.of(service.component().name()) : providers;
    }

    private static String notNamed(CallGraph graph, ProvidedService service) {
        String target = service.component().entry() == null
                ? service.component().name()
                : providers(graph, service).iterator().next();
        return "only what connectivity names is linked once any component has it. Add {target: " + target
                + ", service: " + service.name() + "} to the caller's connectivity";
    }

    private static Stream<ProvidedService> listed(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream()
                        .filter(LinkObjectKind.SERVICE::isKindOf)
                        .map(manifest -> ProvidedService.of(component, manifest)));
    }

    private static String name(AppKey key) {
        return key.namespace().equals(key.name()) ? key.name() : key.toString();
    }

    /**
     * Returns the warnings of {@link #unlinked} for a reader who may not view every namespace. A preview can try any name
     * at no cost, so it says nothing of a hidden Service that needs no consent, not even that it is missing.
     */
    public static List<Warning> unlinkedInPreview(
            AppKey application, ApplicationSpec spec, Map<AppKey, Wish> others, Visibility visibility) {
        return find(application, spec, others, visibility).stream()
                .filter(call -> !call.hidden() || spec.callsNeedingConsent().contains(call.host()))
                .map(UnlinkedCall::warning)
                .toList();
    }

    /**
     * Returns the Service that a component names under {@code connectivity}, if that Service exists, can be linked and allows the caller.
     *
     * @param spec the calling version
     */
    static Optional<ProvidedService> linkedService(
            AppKey caller, ApplicationSpec spec, CrossAppServiceRef call, Map<AppKey, Wish> others) {
        return Optional.ofNullable(others.get(call.application())).flatMap(Wish::wanted).stream()
                .flatMap(UnroutedCallDetector::listed)
                .filter(service -> service.name().equals(call.service())
                        && CallGraph.whyNeverLinked(service).isEmpty()
                        && AllowedCallers.allows(service, caller, spec.needsConsent(call)))
                .findFirst();
    }

    /** Returns a component's calls into hidden namespaces that are not linked, without the reason. A mere mention of a host is no such call. */
    private static Stream<UnlinkedCall> hidden(
            AppKey application,
            ApplicationSpec spec,
            ComponentSpec caller,
            Map<AppKey, Wish> others,
            Visibility visibility) {
        String why = "there is no such Service that allows them. Check the names, and ask the owner to add "
                + name(application) + " to the Service's annotation " + CrossAppServiceRef.CALLERS;
        return caller.foreignServices().stream()
                .filter(call -> !visibility.shows(call.application())
                        && linkedService(application, spec, call, others).isEmpty())
                .map(call -> new UnlinkedCall(caller.name(), call.application(), call.host(), Set.of(), why, true));
    }
}
