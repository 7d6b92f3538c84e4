package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.kb.record.Json;

/**
 * The record in the topic {@code specs} that deletes an application but leaves its objects running, named after
 * Kubernetes' DeleteOptions. The record is a document and not a tombstone with a header, because an older version of
 * QONNECT would ignore the header and delete the objects.
 */
public final class OrphanDeletionFormat {
    private static final JsonNode ORPHAN = Json.mapper()
            .createObjectNode()
            .put("apiVersion", ApplicationReader.API_VERSION)
            .put("kind", "DeleteOptions")
            .put("propagationPolicy", "Orphan");

    private OrphanDeletionFormat() {}

    public static byte[] orphan() {
        return Json.bytes(ORPHAN);
    }

    /**
     * Whether a document is exactly the record of a deletion that leaves the objects running. Any other document is
     * read as an application, and refused if it is not one.
     */
    public static boolean isOrphan(DocumentParseResult inspected) {
        return inspected.problems().isEmpty()
                && inspected.document().filter(at -> at.value().equals(ORPHAN)).isPresent();
    }
}
