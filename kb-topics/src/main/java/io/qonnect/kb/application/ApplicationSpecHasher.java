package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;

/** Computes the {@link JsonHash} of a normalised specification. Equal hashes mean that the same is to run. */
public final class ApplicationSpecHasher {
    /** The value used instead of a hash for a deleted application, which has no specification to hash. */
    public static final String DELETED = "deleted";

    private static final List<String> DERIVED = List.of("largestPod", "requestOnce", "shared");

    private ApplicationSpecHasher() {}

    public static String of(ApplicationSpec spec) {
        JsonNode tree = Json.mapper().valueToTree(spec);
        // Leave out the fields that are derived from the manifests. They add no information, and the hash must match
        // the hashes that QONNECT versions without these fields have stored.
        tree.path("components").forEach(component -> ((ObjectNode) component).remove(DERIVED));
        ((ObjectNode) tree).remove(List.of("followsUse", "callsNeedingConsent"));
        // Earlier releases accept a document's labels and annotations without storing them, and must compute the same
        // hash.
        ((ObjectNode) tree).remove("labels");
        tree.path("components").forEach(component -> ((ObjectNode) component).remove("movedTo"));
        tree.path("components").forEach(component -> ((ObjectNode) component.path("affinity")).remove("writtenNames"));
        // A hub compares the hash of its resource with the stored one, and does not know the time of publishing.
        for (JsonNode component : tree.path("components")) {
            if (component.path("run") instanceof ObjectNode run) {
                run.remove("countedFrom");
            }
        }
        return JsonHash.of(SecretSealer.withoutCiphertext(tree));
    }
}
