package io.qonnect.admission.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.record.Json;

/**
 * The record in {@code specs} with which a hub gives up an application whose resource is gone. The record has no
 * content, so limits or checks that came after the current version cannot refuse it. An earlier release of Streams
 * refuses the record as an invalid application.
 */
public final class OwnerRelease {
    private static final JsonNode RELEASE = Json.mapper()
            .createObjectNode()
            .put("apiVersion", ApplicationReader.API_VERSION)
            .put("kind", "OwnerRelease");

    private OwnerRelease() {}

    public static byte[] record() {
        return Json.bytes(RELEASE);
    }

    static boolean isRecord(DocumentParseResult inspected) {
        return inspected.problems().isEmpty()
                && inspected.document().filter(at -> at.value().equals(RELEASE)).isPresent();
    }

    /**
     * Whether a hub has given up the application, and nobody has published it since. A hub is the author of a version
     * without an owner in no other case.
     */
    public static boolean isReleased(Wish wish) {
        String author = wish.author();
        return !wish.deleted()
                && wish.owner() == null
                && author != null
                && author.startsWith("hub/")
                && DnsLabel.is(author.substring("hub/".length()));
    }
}
