package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Set;

/**
 * The rendered objects of an application, by who applies them.
 *
 * @param forOperators the objects that agents must not apply, such as a ClusterRole
 * @param applied the objects that the application has
 */
public record SourceObjects(AppKey application, List<JsonNode> forOperators, List<JsonNode> applied) {
    private static final Set<String> BARE_WORKLOADS = Set.of("Pod", "ReplicaSet", "ReplicationController");

    /** Whether an object is of a kind that no application may have, or is a right or custom resource that the user has excluded. */
    static boolean isForOperators(JsonNode object, boolean excluded) {
        return ToolMarks.isApplied(object)
                && ManifestKind.ofManifest(object)
                        .map(kind -> excluded
                                && (kind.isThirdParty()
                                        || kind == ManifestKind.Role
                                        || kind == ManifestKind.RoleBinding))
                        .orElse(kind(object).matches("[A-Za-z]+") && !BARE_WORKLOADS.contains(kind(object)));
    }

    /** Returns the kinds that the user has yet to exclude, so that the application is accepted. */
    public List<String> kindsToExclude() {
        return applied.stream()
                .filter(forOperators::contains)
                .map(SourceObjects::kind)
                .distinct()
                .sorted()
                .toList();
    }

    private static String kind(JsonNode object) {
        return object.path("kind").asText();
    }
}
