package io.qonnect.agent.link;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.link.EndpointSliceFinder;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import org.jspecify.annotations.Nullable;

/**
 * An object of cross-cluster links that a search has found in the cluster.
 *
 * @param endpointsOf the Service to which the object adds endpoints; null = the object holds no endpoints
 */
public record FoundLinkObject(ObjectRef ref, @Nullable String endpointsOf) {

    /** Reads an item of a list. The kind comes from {@code ref}, because the items of built-in kinds have none. */
    public static FoundLinkObject of(ObjectRef ref, JsonNode item) {
        if (ref.kind().equals(LinkObjectKind.ENDPOINT_SLICE.kind())) {
            return new FoundLinkObject(ref, EndpointSliceFinder.service(item));
        }
        if (ref.kind().equals(LinkObjectKind.WORKLOAD_ENTRY.kind())) {
            return new FoundLinkObject(
                    ref, item.at("/spec/labels").path(LinkLabels.STANDS_IN_FOR).asText());
        }
        return new FoundLinkObject(ref, null);
    }
}
