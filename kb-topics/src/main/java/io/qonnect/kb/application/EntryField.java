package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/** Writes entries into a document as their user wrote them: as a field of their component, with its other objects. */
public final class EntryField {
    private EntryField() {}

    /** Adds the entry of a component, if it has one, to the component's part of a document, after its manifests. */
    public static void write(ObjectNode at, ApplicationSpec spec, ComponentSpec component) {
        Optional<ComponentSpec> split = EntrySplit.entryOf(spec, component.name());
        Entry entry = split.orElse(component).entry();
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
