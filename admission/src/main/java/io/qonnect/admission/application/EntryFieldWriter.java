package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.EntrySplitter;
import java.util.List;
import java.util.Optional;

/**
 * Reverses {@link EntrySplitter} when an application is written as a document. Ingresses, routes and load
 * balancers that became a separate component go back into the component in which the user wrote them.
 */
final class EntryFieldWriter {
    private EntryFieldWriter() {}

    /**
     * Adds the field {@code entry}, and any split-off Ingresses, routes and load balancers, to {@code at}, the
     * component's node in a document. Does nothing if the component has no entry settings. Call this after writing the
     * component's own manifests.
     */
    static void write(ObjectNode at, ApplicationSpec spec, ComponentSpec component) {
        Optional<ComponentSpec> split = EntrySplitter.entryPointOf(spec, component.name());
        EntrySpec entry = split.orElse(component).entry();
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
