package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads a component's field {@code entry}, which says whether its Ingresses, routes and load balancers (its entry) move
 * with its pods. These objects then become a separate component, so that they can be placed separately.
 */
final class EntryReader {
    private static final Map<String, EntrySpec.Policy> POLICIES =
            new TreeMap<>(Map.of("Stays", EntrySpec.Policy.Stays, "Follows", EntrySpec.Policy.Follows));

    private final ValueChecks checks;

    EntryReader(ValueChecks checks) {
        this.checks = checks;
    }

    /**
     * Returns the components, after splitting in two each one that has pods and the field {@code entry}; see
     * {@link EntrySplitter}. {@code drafts} and {@code components} must list the same components in the same
     * order.
     */
    List<ComponentSpec> split(List<UnresolvedComponent> drafts, List<ComponentSpec> components) {
        List<ComponentSpec> all = new ArrayList<>();
        for (int i = 0; i < drafts.size(); i++) {
            UnresolvedComponent draft = drafts.get(i);
            ComponentSpec component = components.get(i);
            all.addAll(draft.at()
                    .field("entry")
                    .flatMap(at -> read(at, draft, component, drafts))
                    .orElse(List.of(component)));
        }
        return all;
    }

    /**
     * Returns the value {@code Follows} in a component's field {@code entry}, with its position for error messages.
     * That policy makes Ingresses and load balancers move with the pods. Returns empty for any other policy.
     */
    static Optional<LocatedValue> followsPolicy(UnresolvedComponent component) {
        return component
                .at()
                .field("entry")
                .flatMap(at -> at.value().isObject() ? at.field("policy") : Optional.of(at))
                .filter(policy -> POLICIES.get(policy.value().asText()) == EntrySpec.Policy.Follows);
    }

    private Optional<List<ComponentSpec>> read(
            LocatedValue at, UnresolvedComponent draft, ComponentSpec component, List<UnresolvedComponent> drafts) {
        Optional<EntrySpec.Policy> policy = policy(at);
        Optional<String> cluster = at.field("cluster").flatMap(checks::dnsLabel);
        Integer overlap = at.field("overlap")
                .map(span -> Math.toIntExact(new TimeSpanReader(checks).seconds(span)))
                .orElse(null);
        if (policy.isEmpty() || !hasEntry(at, component)) {
            return Optional.empty();
        }
        checkBackends(at, component, drafts);
        if (draft.manifests().stream().noneMatch(EntryReader::hasPods)) {
            checkWithoutPods(at, policy.get());
            return Optional.of(List.of(component.withEntry(new EntrySpec(policy.get(), null, overlap))));
        }
        if (policy.get() == EntrySpec.Policy.Follows) {
            at.field("cluster")
                    .ifPresent(named -> checks.add(named.wrong(
                            ErrorCodes.VALUE,
                            "an entry that follows is in the cluster of its component",
                            "Remove it, or write policy: Stays")));
        }
        checkName(at, component.name(), drafts);
        checkPlaceholders(at, component);
        ClusterAffinity affinity = ClusterAffinity.of(cluster.stream().toList(), Map.of(), List.of());
        return Optional.of(
                EntrySplitter.of(component, new EntrySpec(policy.get(), component.name(), overlap), affinity));
    }

    private Optional<EntrySpec.Policy> policy(LocatedValue at) {
        if (!at.value().isObject()) {
            return checks.oneOf(at, POLICIES);
        }
        checks.fields(at, List.of("policy", "cluster", "overlap"), List.of());
        return checks.required(at, "policy", "Write policy: Stays or policy: Follows")
                .flatMap(policy -> checks.oneOf(policy, POLICIES));
    }

    private static boolean hasPods(Manifest object) {
        return object.kind().hasTemplate() || object.kind().isIntegration();
    }

    private boolean hasEntry(LocatedValue at, ComponentSpec component) {
        List<JsonNode> manifests = component.manifests();
        boolean has = manifests.stream().anyMatch(EntryObjectFinder::isEntryPoint);
        if (!has && !manifests.isEmpty()) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "is given, but " + component.name() + " has no entry",
                    "an entry is an Ingress, a Gateway, a route, or a Service of the type LoadBalancer or NodePort",
                    "Write it in the component that has one, or remove it"));
        }
        return has;
    }

    /**
     * Rejects an Ingress or route whose backend is a Service created by the Camel K operator. Such a Service exists
     * only in the integration's cluster, and the Ingress or route may be placed in another.
     */
    private void checkBackends(LocatedValue at, ComponentSpec component, List<UnresolvedComponent> drafts) {
        Set<String> backends = EntryObjectFinder.backends(component.manifests());
        List<Manifest> objects =
                drafts.stream().flatMap(draft -> draft.manifests().stream()).toList();
        objects.stream()
                .filter(object -> object.kind() == ManifestKind.Service)
                .forEach(s -> backends.remove(s.name()));
        objects.stream()
                .filter(object -> object.kind().isIntegration() && backends.contains(object.name()))
                .forEach(integration -> checks.add(at.problem(
                        ErrorCodes.NO_SERVICE,
                        "leads to the Service that Camel K creates for " + integration.name(),
                        "only Services of the application can be reached from another cluster",
                        "Lead it to a Service of another name that selects camel.apache.org/integration: "
                                + integration.name())));
    }

    /**
     * Checks the field {@code entry} of a component without pods. {@code Follows} is rejected, because there are no
     * pods to follow. {@code cluster} is rejected, because the component's own {@code placement} selects its cluster.
     */
    private void checkWithoutPods(LocatedValue at, EntrySpec.Policy policy) {
        if (policy == EntrySpec.Policy.Follows) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "is Follows in a component without pods",
                    "an entry follows the pods of its own component",
                    "Move its objects into the component that it is to follow, or write entry: Stays"));
        }
        at.field("cluster")
                .ifPresent(named -> checks.add(named.wrong(
                        ErrorCodes.VALUE,
                        "a component without pods is an entry as a whole, and is placed as it says itself",
                        "Name the cluster under placement.clusterAffinity.clusterNames")));
    }

    /**
     * Rejects placeholders such as <code>${db.host}</code> in the objects that {@link EntrySplitter} moves to a
     * separate component. That component has no {@code connectivity}, so its placeholders would never be filled.
     */
    private void checkPlaceholders(LocatedValue at, ComponentSpec component) {
        List<String> targets =
                component.connectivity().stream().map(Dependency::target).toList();
        for (JsonNode object : EntrySplitter.entryPointObjects(component.manifests())) {
            if (EndpointPlaceholderResolver.in(object.toString()).stream()
                    .anyMatch(one -> targets.contains(one.component()))) {
                checks.add(at.problem(
                        ErrorCodes.PLACEHOLDER,
                        "takes " + EntryObjectFinder.title(object) + " along, which has a placeholder",
                        "an entry calls Services by their names",
                        "Write the name of the Service instead"));
            }
        }
    }

    private void checkName(LocatedValue at, String component, List<UnresolvedComponent> drafts) {
        String name = EntrySpec.nameFor(component);
        if (drafts.stream().anyMatch(other -> other.name().equals(Optional.of(name)))) {
            checks.add(at.problem(
                    ErrorCodes.DUPLICATE_COMPONENT,
                    "makes a component " + name + ", which the application has already",
                    "each component has a name of its own",
                    "Rename " + name));
        } else if (!component.isEmpty() && !DnsLabel.is(name)) {
            checks.add(at.problem(
                    ErrorCodes.NAME,
                    "makes a component " + name,
                    "a name has at most 63 characters",
                    "Give " + component + " a shorter name"));
        }
    }
}
