package io.qonnect.kb.application.reading;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.reader.InspectedDocument;
import io.qonnect.kb.record.Json;

/**
 * The record of {@code specs} that deletes an application and leaves its objects running, named as in Kubernetes. It is
 * a document and not a header of a null value, because an older Intake would ignore a header and delete everything.
 */
public final class DeleteOptions {
    private static final JsonNode ORPHAN = Json.mapper()
            .createObjectNode()
            .put("apiVersion", ApplicationReader.API_VERSION)
            .put("kind", "DeleteOptions")
            .put("propagationPolicy", "Orphan");

    private DeleteOptions() {}

    public static byte[] orphan() {
        return Json.bytes(ORPHAN);
    }

    /** Whether a document is exactly that record. Anything else is read, and refused, as an application. */
    public static boolean isOrphan(InspectedDocument inspected) {
        return inspected.problems().isEmpty()
                && inspected.document().filter(at -> at.value().equals(ORPHAN)).isPresent();
    }
}
