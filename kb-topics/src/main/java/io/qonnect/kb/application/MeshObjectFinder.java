package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the mesh objects of an application that take effect where a component runs, by the table of {@link ObjectScope}. */
public final class MeshObjectFinder {

    private final List<ComponentSpec> components;
    private final List<JsonNode> objects;
    private final List<JsonNode> services;
    private final List<TrafficRule> rules;

    public MeshObjectFinder(List<ComponentSpec> components) {
        this.components = components;
        List<JsonNode> all = components.stream()
                .flatMap(component -> component.manifests().stream())
                .toList();
        this.objects = all.stream()
                .filter(object -> ObjectScope.isOfMesh(ObjectIds.of(object)))
                .toList();
        this.services = all.stream()
                .filter(object -> ObjectIds.kind(ObjectIds.of(object)).equals("Service"))
                .toList();
        this.rules = TrafficRule.among(objects.stream());
    }

    public boolean isEmpty() {
        return objects.isEmpty();
    }

    public List<TrafficRule> rules() {
        return rules;
    }

    /** Returns the objects that configure the proxies of a component's pods, such as their access policies. */
    public List<JsonNode> policiesFor(ComponentSpec component) {
        return objects.stream()
                .filter(object -> {
                    ObjectScope scope = ObjectScope.of(ObjectIds.of(object)).orElseThrow();
                    return (scope.target() == ObjectScope.Target.GUARDED_PROXIES
                                    || scope.target() == ObjectScope.Target.PROXIES)
                            && mayMatch(object.at(scope.field()), component);
                })
                .toList();
    }

    /** Whether a selector may match proxies of a component. Operators, controllers and Istio add labels that no manifest shows, so a selector that matches no manifest may match any pod. */
    private boolean mayMatch(JsonNode selector, ComponentSpec component) {
        return SidecarInjection.isPossible(component)
                && (matches(selector, component)
                        || SidecarInjection.workloads(component)
                                .anyMatch(workload -> ObjectIds.isCustom(ObjectIds.of(workload)))
                        || components.stream().noneMatch(other -> matches(selector, other)));
    }

    private static boolean matches(JsonNode selector, ComponentSpec component) {
        return SidecarInjection.workloads(component)
                .map(workload -> ObjectScope.podLabels(workload, component))
                .anyMatch(labels -> LabelSelectorMatcher.hasAll(selector, labels));
    }

    /** Returns the rules for the calls that a component's pods and gateways make, and for the calls to its pods. */
    public Set<TrafficRule> rulesFor(ComponentSpec component) {
        if (rules.isEmpty()) {
            return Set.of();
        }
        Set<TrafficRule> found = new LinkedHashSet<>(attachedTo(component.manifests()));
        Set<String> called = new TreeSet<>(EntryObjectFinder.backends(component.manifests()));
        boolean hasProxies = SidecarInjection.isPossible(component);
        services.stream()
                .filter(service -> provides(component, service) || (hasProxies && mayCall(component, service)))
                .map(MeshObjectFinder::name)
                .forEach(called::add);
        if (hasProxies) {
            rules.stream().filter(rule -> concerns(rule, called)).forEach(found::add);
        }
        found.addAll(attachedTo(found.stream().map(TrafficRule::manifest).toList()));
        found.stream().flatMap(TrafficRule::destinations).forEach(called::add);
        if (!called.isEmpty()) {
            rules.stream()
                    .filter(rule -> !ObjectScope.isRoute(rule.id()) && concerns(rule, called))
                    .forEach(found::add);
        }
        return found;
    }

    private List<TrafficRule> attachedTo(List<JsonNode> parents) {
        return rules.stream()
                .filter(rule -> parents.stream().anyMatch(rule::isAttachedTo))
                .toList();
    }

    /** Whether a rule is for one of some Services, or for a host outside the application, which any pod may call. */
    private boolean concerns(TrafficRule rule, Set<String> called) {
        return called.stream().anyMatch(rule::covers)
                || rule.hosts()
                        .anyMatch(host -> services.stream().noneMatch(service -> rule.names(host, name(service))));
    }

    private boolean mayCall(ComponentSpec component, JsonNode service) {
        return components.stream().allMatch(any -> any.connectivity().isEmpty())
                || component.connectivity().stream()
                        .anyMatch(call -> call.service().equals(name(service)));
    }

    private static boolean provides(ComponentSpec component, JsonNode service) {
        return component.manifests().stream()
                .anyMatch(object -> object.equals(service) || ServiceSelectorMatcher.selects(service, object));
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
