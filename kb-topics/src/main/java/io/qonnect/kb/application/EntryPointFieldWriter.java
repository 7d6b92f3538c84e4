package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * Writes entry points (Ingresses, routes, load balancers) back into an application document in the form that the user
 * wrote: as a field of the original component, with the entry point's objects among that component's manifests.
 */
public final class EntryPointFieldWriter {
    private EntryPointFieldWriter() {}

    /**
     * Writes a component's entry point, if there is one, into the component's node of a document. Call this after
     * writing the component's manifests.
     */
    public static void write(ObjectNode at, ApplicationSpec spec, ComponentSpec component) {
        Optional<ComponentSpec> split = EntryPointSplitter.entryPointOf(spec, component.name());
        EntryPointSpec entry = split.orElse(component).entry();
        if (entry == null) {
            return;
        }
        List<JsonNode> objects = split.map(ComponentSpec::manifests).orElse(List.of());
        at.withArray("manifests").addAll(objects);
        ObjectNode field = at.objectNode().put("policy", entry.policy().name());
        split.flatMap(one -> one.affinity().clusterNames().stream().findFirst())
                .ifPresent(cluster -> field.put("cluster", cluster));
        if (entry.overlapSeconds() != null) {
            field.put("overlap", entry.overlapSeconds() + "s");
        }
        at.set("entry", field.size() == 1 ? field.get("policy") : field);
    }
}
