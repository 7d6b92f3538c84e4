package io.qonnect.kb.link;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** Finds the EndpointSlices among the objects that route calls between clusters ({@link Links}). */
public final class EndpointSliceFinder {
    private EndpointSliceFinder() {}

    public static Stream<JsonNode> all(Links links) {
        return links.objects().stream().filter(LinkObjectKind.ENDPOINT_SLICE::isKindOf);
    }

    /** Returns the slices of one Service. */
    public static List<JsonNode> of(Links links, String service) {
        return all(links).filter(slice -> service(slice).equals(service)).toList();
    }

    /** Returns the name of the Service that a slice belongs to. */
    public static String service(JsonNode slice) {
        return slice.at("/metadata/labels").path(LinkLabels.SERVICE_NAME).asText();
    }
}
