package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.cluster.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Moves a component's entry (its Ingresses, routes and load balancers) into a separate component, so that the entry and
 * the pods can be in different clusters.
 */
public final class EntrySplitter {
    private EntrySplitter() {}

    /**
     * Splits a component in two: the component without its entry, and the entry as a separate component. The entry does
     * not inherit tiers and affinity, because users change those settings to move only the pods.
     *
     * @param affinity the clusters in which the entry may be placed
     */
    public static List<ComponentSpec> of(ComponentSpec whole, EntrySpec entry, ClusterAffinity affinity) {
        List<JsonNode> taken = entryPointObjects(whole.manifests());
        ComponentSpec split = ComponentSpec.builder(EntrySpec.nameFor(whole.name()), 1, Resources.ZERO)
                .affinity(affinity)
                .manifests(whole.manifests().stream().filter(taken::contains).toList())
                .startDeadlineSeconds(whole.startDeadlineSeconds())
                .adopt(whole.adopt())
                .namespaceLabels(whole.namespaceLabels())
                .build();
        List<JsonNode> rest = whole.manifests().stream()
                .filter(Predicate.not(taken::contains))
                .toList();
        return List.of(
                whole.withManifests(rest), split.withEntry(entry).withIgnoreDifferences(whole.ignoreDifferences()));
    }

    /**
     * Returns the Ingresses, routes and load balancers among the manifests, plus the objects that they need directly or
     * indirectly, such as a TLS Secret, its Certificate and that Certificate's Issuer.
     */
    public static List<JsonNode> entryPointObjects(List<JsonNode> manifests) {
        List<JsonNode> taken = new ArrayList<>(
                manifests.stream().filter(EntryObjectFinder::isEntryPoint).toList());
        for (int i = 0; i < taken.size(); i++) {
            for (JsonNode object : manifests) {
                if (EntryObjectFinder.isNeededBy(object, taken.get(i)) && !taken.contains(object)) {
                    taken.add(object);
                }
            }
        }
        return taken;
    }

    /**
     * Whether {@link #of} generated this component to hold the Ingresses, routes and load balancers of another one.
     * Such a component does not appear in the user's document.
     */
    public static boolean isSplitOff(ComponentSpec component) {
        return component.entry() != null && component.entry().of() != null;
    }

    /**
     * Returns the generated component that holds the named component's Ingresses, routes and load balancers, if any.
     */
    public static Optional<ComponentSpec> entryPointOf(ApplicationSpec spec, String component) {
        return spec.component(EntrySpec.nameFor(component)).filter(EntrySplitter::isSplitOff);
    }
}
