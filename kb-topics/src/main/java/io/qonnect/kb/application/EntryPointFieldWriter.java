package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * Reverses {@link EntryPointSplitter} when an application is written as a document. Ingresses, routes and load
 * balancers that became a separate component go back into the component in which the user wrote them.
 */
public final class EntryPointFieldWriter {
    private EntryPointFieldWriter() {}

    /**
     * Adds the field {@code entry}, and any split-off Ingresses, routes and load balancers, to {@code at}, the
     * component's node in a document. Does nothing if the component has no entry point settings. Call this after
     * writing the component's own manifests.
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
        split.flatMap(one -> one.affinity().asWritten().clusterNames().stream().findFirst())
                .ifPresent(cluster -> field.put("cluster", cluster));
        if (entry.overlapSeconds() != null) {
            field.put("overlap", entry.overlapSeconds() + "s");
        }
        at.set("entry", field.size() == 1 ? field.get("policy") : field);
    }
}
