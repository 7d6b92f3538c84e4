package io.qonnect.agent.drift;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

/**
 * Reads from {@code managedFields} the set of an object's fields that the agent owns. A field leaves this set when
 * somebody else changes or removes the field. The status and fields that others add never enter the set. A changed set
 * therefore reveals every drift, with no need to compare values, which servers default and normalise.
 */
public final class AgentOwnedFields {
    /** Field manager of the agent. */
    public static final String MANAGER = "qonnect-agent";

    private AgentOwnedFields() {}

    /** Returns a hash of the set of fields that the agent owns; empty = the agent owns no field. */
    public static String of(JsonNode object) {
        JsonNode tree = tree(object);
        String fields = tree.toString();
        return tree.isMissingNode() ? "" : Integer.toHexString(fields.hashCode()) + "." + fields.length();
    }

    /**
     * Returns the set of fields that the agent owns, as the server stores it ({@code fieldsV1}); a missing node = the
     * agent owns no field.
     */
    public static JsonNode tree(JsonNode object) {
        for (JsonNode entry : object.path("metadata").path("managedFields")) {
            if (isManagedByAgent(entry)) {
                return entry.path("fieldsV1");
            }
        }
        return MissingNode.getInstance();
    }

    /** Returns whether an entry of {@code managedFields} describes the agent's apply. */
    public static boolean isManagedByAgent(JsonNode entry) {
        return entry.path("manager").asText().equals(MANAGER)
                && entry.path("operation").asText().equals("Apply")
                && entry.path("subresource").asText().isEmpty();
    }

    /**
     * Returns whether a field manager other than the agent's owns a field, or a field within it.
     *
     * @param field a pointer into the live object
     */
    public static boolean isOwnedByOthers(JsonNode live, JsonPointer field) {
        return live.at("/metadata/managedFields")
                .valueStream()
                .anyMatch(entry -> !entry.path("manager").asText().startsWith(MANAGER)
                        && covers(entry.path("fieldsV1"), live, field));
    }

    private static boolean covers(JsonNode owned, JsonNode live, JsonPointer field) {
        if (owned.isMissingNode() || field.matches()) {
            return !owned.isMissingNode();
        }
        if (!live.isArray()) {
            String name = field.getMatchingProperty();
            return covers(owned.path("f:" + name), live.path(name), field.tail());
        }
        // a list without keys is owned as a whole
        JsonNode item = live.path(field.getMatchingIndex());
        return owned.isEmpty()
                || owned.propertyStream()
                        .anyMatch(key -> isKeyOf(key.getKey(), item) && covers(key.getValue(), item, field.tail()));
    }

    /** Whether a key such as {@code k:{"name":"web"}} identifies an item of a list. */
    private static boolean isKeyOf(String key, JsonNode item) {
        return item.propertyStream().anyMatch(field -> key.contains('"' + field.getKey() + "\":" + field.getValue()));
    }
}
