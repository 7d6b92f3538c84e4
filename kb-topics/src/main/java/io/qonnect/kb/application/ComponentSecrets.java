package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** Finds the Secrets that the commands of a component carry to its cluster. */
public final class ComponentSecrets {
    private static final String KIND = "Secret";

    private ComponentSecrets() {}

    /** Whether a component lists a Secret, or uses one that another component lists. */
    public static boolean hasAny(ComponentSpec component) {
        return !ids(component).isEmpty();
    }

    /** Returns the ids of a component's Secrets, and of its custom resources that have a Secret as a template. */
    public static List<String> ids(ComponentSpec component) {
        return Stream.concat(
                        component.shared().stream().filter(ComponentSecrets::isSecret),
                        component.manifests().stream()
                                .filter(ComponentSecrets::carriesSecret)
                                .map(ObjectIds::of))
                .toList();
    }

    /** Whether an id of {@link ObjectIds} names a Secret. */
    public static boolean isSecret(String id) {
        return ObjectIds.kind(id).equals(KIND);
    }

    private static boolean carriesSecret(JsonNode node) {
        // a mere reference to a Secret has a kind and a name, but no values
        boolean hasValues =
                node.path("kind").asText().equals(KIND) && (node.hasNonNull("data") || node.hasNonNull("stringData"));
        return hasValues || node.valueStream().anyMatch(ComponentSecrets::carriesSecret);
    }
}
