package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.CamelServiceGenerator;
import io.qonnect.kb.camel.CamelTraitEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reverses {@link CamelServiceGenerator} for an export. A generated Service that stood in a document would no longer follow the port of its integration.
 */
final class GeneratedServiceRemover {
    private static final String TRAIT = "trait.camel.apache.org/service.enabled";

    private GeneratedServiceRemover() {}

    /** Returns the manifests without each Service that the reader would generate again, and with its integration as it was written. */
    static List<JsonNode> remove(List<JsonNode> manifests) {
        List<JsonNode> written = new ArrayList<>(manifests);
        for (JsonNode manifest : manifests) {
            if (CamelManifestInspector.isIntegration(manifest)) {
                candidates(manifest)
                        .filter(candidate -> generated(candidate, manifest)
                                .filter(manifests::contains)
                                .isPresent())
                        .findFirst()
                        .ifPresent(original -> {
                            written.set(written.indexOf(manifest), original);
                            written.remove(generated(original, manifest).orElseThrow());
                        });
            }
        }
        return written;
    }

    /** Returns the two forms from which a Service is generated: without the trait, and with the trait enabled. */
    private static Stream<ObjectNode> candidates(JsonNode stored) {
        ObjectNode without = stored.deepCopy();
        removeField(without.path("spec"), "traits", "service");
        removeField(without.path("metadata"), "annotations", TRAIT);
        ObjectNode enabled = stored.deepCopy();
        CamelTraitEditor.set(enabled, "service.enabled", true);
        return Stream.of(without, enabled);
    }

    /** Removes a field of an object, and the object too if nothing else is in it. */
    private static void removeField(JsonNode parent, String object, String field) {
        if (parent.path(object) instanceof ObjectNode fields && fields.remove(field) != null && fields.isEmpty()) {
            ((ObjectNode) parent).remove(object);
        }
    }

    /** Returns the Service that is generated for an integration, provided that the integration then becomes the stored one. */
    private static Optional<ObjectNode> generated(ObjectNode candidate, JsonNode stored) {
        ObjectNode copy = candidate.deepCopy();
        return CamelServiceGenerator.extractFrom(copy).filter(service -> copy.equals(stored));
    }
}
