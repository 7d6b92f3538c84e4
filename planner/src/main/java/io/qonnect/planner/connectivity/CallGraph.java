package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.HostReferenceScanner;
import io.qonnect.kb.application.MeshObjectFinder;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.kb.application.TrafficRule;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.planner.connectivity.driver.MeshUse;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines which components of one wish have the pods of a Service, and which components call the Service by name. If
 * no component declares {@code connectivity}, every component may call every Service of the other components. Otherwise
 * a component calls only the Services that it declares, except those whose address it reads from a placeholder such as
 * {@code ${db.host}}. In both cases, an Ingress or route calls its backends, and a Service routes to its pods. Not
 * thread safe.
 */
public final class CallGraph {

    private final Map<String, ComponentNode> parts = new LinkedHashMap<>();
    /**
     * Services by name. A name can have several Services, because components that never share a cluster may each define
     * a Service with that name.
     */
    private final Map<String, List<ServiceProviders>> servicesByName = new TreeMap<>();

    private final Map<String, HostReferenceScanner> mentions = new HashMap<>();
    private final boolean onlyNamed;
    private final MeshObjectFinder mesh;
    private final boolean onlyProxies;
    private final boolean leavesMeshObjects;
    private final ApplicationSpec application;

    /**
     * A component, with the Services that it calls by name: those under {@code connectivity} in its spec, and the
     * backends of its Ingresses and routes.
     *
     * @param routed the Services to which the routes beside the component lead
     */
    private record ComponentNode(ComponentSpec spec, Set<String> named, Set<String> routed) {}

    /** A Service, with the components that have its pods. */
    private record ServiceProviders(ProvidedService service, Set<String> providers) {}

    public CallGraph(ApplicationSpec spec) {
        application = spec;
        mesh = new MeshObjectFinder(spec.components());
        leavesMeshObjects = !mesh.isEmpty() && spec.leavesMeshObjects();
        onlyProxies = spec.components().stream().allMatch(CallGraph::callsOnlyByProxy);
        onlyNamed = spec.components().stream().anyMatch(c -> !c.connectivity().isEmpty());
        for (ComponentSpec component : spec.components()) {
            parts.put(component.name(), new ComponentNode(component, calledByName(component), routedBeside(component)));
            component.manifests().stream()
                    .filter(LinkObjectKind.SERVICE::isKindOf)
                    .map(manifest -> ProvidedService.of(component, manifest))
                    .filter(service -> whyNeverLinked(service).isEmpty())
                    .forEach(service -> servicesByName
                            .computeIfAbsent(service.name(), name -> new ArrayList<>())
                            .add(describe(service)));
        }
    }

    /**
     * Returns why a Service cannot be made callable from other clusters, where it would behave differently; empty = it
     * can.
     */
    public static Optional<String> whyNeverLinked(ProvidedService service) {
        if (service.isAlias()) {
            return Optional.empty();
        }
        if (service.spec().path("selector").isEmpty()) {
            return Optional.of("it has no selector");
        }
        return service.spec().path("internalTrafficPolicy").asText().equals("Local")
                ? Optional.of("it has internalTrafficPolicy: Local")
                : Optional.empty();
    }

    /**
     * Returns the components whose pods a Service selects. If the pods are unknown, as when an operator creates them,
     * returns the component that lists the Service. Jobs count only if the Service selects no other workload, because
     * Helm charts often give a set-up Job the same labels as the server.
     */
    private static Set<String> componentsWithPods(ProvidedService service, ApplicationSpec spec) {
        String lister = service.component().name();
        Set<String> servers = new TreeSet<>();
        Set<String> jobs = new TreeSet<>();
        for (ComponentSpec component : spec.components()) {
            if (component.name().equals(lister) || !listsName(component, service.name())) {
                component.manifests().stream()
                        .filter(object -> ServiceSelectorMatcher.selects(service.manifest(), object))
                        .map(object -> object.path("apiVersion").asText().startsWith("batch/") ? jobs : servers)
                        .forEach(components -> components.add(component.name()));
            }
        }
        Set<String> providers = servers.isEmpty() ? jobs : servers;
        return providers.isEmpty() || service.isAlias() ? Set.of(lister) : providers;
    }

    private static boolean listsName(ComponentSpec component, String service) {
        return component.manifests().stream()
                .anyMatch(object -> LinkObjectKind.SERVICE.isKindOf(object)
                        && object.at("/metadata/name").asText().equals(service));
    }

    private ServiceProviders describe(ProvidedService service) {
        Set<String> providers = componentsWithPods(service, application);
        List<ComponentSpec> all = application.components();
        List<JsonNode> policies = all.stream()
                .filter(component -> providers.contains(component.name()))
                .flatMap(component -> mesh.policiesFor(podsOf(service, component)).stream()
                        .filter(policy -> SidecarInjection.isIntended(podsOf(service, component), all)))
                .toList();
        List<TrafficRule> rules = mesh.rules().stream()
                .filter(rule -> rule.covers(service.name()))
                .toList();
        boolean inForce = all.stream()
                        .anyMatch(component -> providers.contains(component.name())
                                && SidecarInjection.isRequested(podsOf(service, component)))
                && !leavesMeshObjects;
        return new ServiceProviders(
                new ProvidedService(
                        service.component(), service.manifest(), new MeshUse(rules, policies, onlyProxies, inForce)),
                providers);
    }

    /** Returns a component with only the workloads that a Service selects, if any are known. */
    private static ComponentSpec podsOf(ProvidedService service, ComponentSpec component) {
        List<JsonNode> selected = component.manifests().stream()
                .filter(object -> ServiceSelectorMatcher.selects(service.manifest(), object))
                .toList();
        return selected.isEmpty() ? component : component.withManifests(selected);
    }

    private static boolean callsOnlyByProxy(ComponentSpec component) {
        return SidecarInjection.workloads(component)
                        .allMatch(workload ->
                                SidecarInjection.of(workload, component).orElse(false))
                && component.manifests().stream()
                        .filter(EntryObjectFinder::isEntryPoint)
                        .allMatch(entry -> entry.path("apiVersion").asText().startsWith("networking.istio.io/"));
    }

    private Set<String> routedBeside(ComponentSpec component) {
        return TrafficRule.among(application.manifestsWith(component).stream()).stream()
                .flatMap(TrafficRule::destinations)
                .collect(Collectors.toSet());
    }

    /** Whether calls to one Service may end at another, because it is the same or a route leads there. */
    boolean leadsTo(String called, String service) {
        return TrafficRule.withDestinations(Set.of(called), mesh.rules()).contains(service);
    }

    /** Whether a rule takes effect beside a component, but does not go with it. Only versions of earlier releases have such rules. */
    boolean lacks(String component, TrafficRule rule) {
        return application
                .component(component)
                .filter(spec -> !spec.shared().contains(rule.id())
                        && !ObjectIds.listedBy(spec).contains(rule.id())
                        && mesh.rulesFor(spec).contains(rule))
                .isPresent();
    }

    private Set<String> calledByName(ComponentSpec consumer) {
        Set<String> byPlaceholder = new TreeSet<>();
        for (JsonNode manifest : consumer.connectivity().isEmpty() ? List.<JsonNode>of() : consumer.manifests()) {
            EndpointPlaceholderResolver.in(manifest.toString()).stream()
                    .filter(placeholder -> !placeholder.attribute().equals("port"))
                    .forEach(placeholder -> byPlaceholder.add(placeholder.component()));
        }
        Set<String> named = new TreeSet<>(EntryObjectFinder.backends(application.manifestsWith(consumer)));
        consumer.connectivity().stream()
                .filter(dependency -> !byPlaceholder.contains(dependency.target()))
                .map(Dependency::service)
                .forEach(named::add);
        return TrafficRule.withDestinations(named, mesh.rules());
    }

    /** Returns all Services that can be called from other clusters, ordered by name. */
    public List<ProvidedService> services() {
        return servicesByName.values().stream()
                .flatMap(List::stream)
                .map(ServiceProviders::service)
                .toList();
    }

    /** Returns the first Service with this name; empty = there is none that can be called from other clusters. */
    public Optional<ProvidedService> service(String name) {
        return servicesByName.getOrDefault(name, List.of()).stream()
                .map(ServiceProviders::service)
                .findFirst();
    }

    /** Returns the Services that are among a component's manifests or that select its pods. */
    public List<ProvidedService> servicesOf(String component) {
        return services().stream()
                .filter(service ->
                        lists(component, service) || providers(service).contains(component))
                .toList();
    }

    /**
     * Returns the components that have the pods of a Service. The Service may come from another version of the
     * application.
     */
    public Set<String> providers(ProvidedService service) {
        ServiceProviders own = provision(service);
        return own == null ? Set.of() : own.providers();
    }

    public boolean lists(String component, ProvidedService service) {
        ServiceProviders own = provision(service);
        return own != null && own.service().component().name().equals(component);
    }

    /** Returns the {@link ObjectIds} of the workloads whose pods a Service selects, such as {@code Deployment/web}. */
    public Set<String> workloads(ProvidedService service) {
        Set<String> providers = providers(service);
        return parts.values().stream()
                .filter(part ->
                        providers.isEmpty() || providers.contains(part.spec().name()))
                .flatMap(part -> part.spec().manifests().stream())
                .filter(object -> ServiceSelectorMatcher.selects(service.manifest(), object))
                .map(ObjectIds::of)
                .collect(Collectors.toSet());
    }

    private @Nullable ServiceProviders provision(ProvidedService service) {
        List<ServiceProviders> named = servicesByName.getOrDefault(service.name(), List.of());
        for (ServiceProviders one : named) {
            if (one.service().component().name().equals(service.component().name())) {
                return one;
            }
        }
        return named.isEmpty() ? null : named.get(0);
    }

    /** Whether a component may call a Service by name to reach the pods of other components. */
    public boolean calls(String component, ProvidedService service) {
        ComponentNode part = parts.get(component);
        if (providers(service).equals(Set.of(component))) {
            return false;
        }
        if (part == null) {
            return !onlyNamed;
        }
        if (listsName(part.spec(), service.name())) {
            return lists(component, service);
        }
        return part.named().contains(service.name())
                || part.routed().contains(service.name())
                || (!onlyNamed && part.spec().entry() == null);
    }

    /**
     * Whether the wish gives evidence that a component calls a Service; {@link #calls} only says that it may. Evidence
     * is a declared dependency, or the Service's host name in a manifest. A component that defines the Service also
     * counts if other components have its pods.
     */
    public boolean isKnownToCall(String component, ProvidedService service) {
        ComponentNode part = parts.get(component);
        if (part == null || providers(service).equals(Set.of(component))) {
            return false;
        }
        if (listsName(part.spec(), service.name())) {
            return lists(component, service);
        }
        return part.named().contains(service.name()) || mentions(component).mentions(service.manifest());
    }

    /**
     * Whether a component declares a Service under {@code connectivity} and gets its address from a placeholder such as
     * {@code ${db.host}}, instead of calling it by name.
     */
    public boolean usesPlaceholderFor(String component, ProvidedService service) {
        ComponentNode part = parts.get(component);
        return part != null
                && !part.named().contains(service.name())
                && part.spec().connectivity().stream()
                        .anyMatch(dependency -> dependency.service().equals(service.name()));
    }

    /** Returns the hosts that the manifests of a component mention. */
    public HostReferenceScanner mentions(String component) {
        ComponentNode part = parts.get(component);
        return mentions.computeIfAbsent(
                component,
                name -> new HostReferenceScanner(
                        part == null ? List.of() : part.spec().manifests()));
    }

    /** Returns the Services of other applications that a component declares under {@code connectivity}. */
    public List<CrossAppServiceRef> foreignServices(String component) {
        ComponentNode part = parts.get(component);
        return part == null ? List.of() : part.spec().foreignServices();
    }

    /** Whether a component has an Ingress, a route or a load balancer. */
    public boolean hasEntryPoint(String component) {
        ComponentNode node = parts.get(component);
        return node != null && node.spec().manifests().stream().anyMatch(EntryObjectFinder::isEntryPoint);
    }

    /** Whether a call to another application is linked only if the Service's owner allows it. */
    public boolean needsConsent(CrossAppServiceRef call) {
        return application.needsConsent(call);
    }

    /** Whether all pods of a Service belong to components that run at all sites, so that it is never called from another cluster. */
    public boolean isLocalToSites(ProvidedService service) {
        Set<String> providers = providers(service);
        return !providers.isEmpty()
                && providers.stream()
                        .map(parts::get)
                        .allMatch(part -> part != null && part.spec().runsAtAllSites());
    }
}
