package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the fields of an adopted workload's pods that its former manager set and that the manifest no longer has. The former
 * manager is {@code kubectl}, or any field manager that owns a field of the pods which the manifest sets as well. A controller
 * that only adds fields of its own keeps them.
 */
final class FormerManagerFields {
    private FormerManagerFields() {}

    /**
     * Moves these fields to the agent, so that its next apply removes them or resets them to their defaults.
     *
     * @param owners the new {@code managedFields}, without the fields that the manifest sets; changed in place
     * @param applied the fields that the manifest sets
     * @param template path of the pod template
     * @return whether any field was moved
     */
    static boolean transfer(ArrayNode owners, JsonNode live, JsonNode applied, String template) {
        String parent = template.replace("/", "/f:");
        String podSpec = parent + "/f:spec";
        Set<String> former = live.at("/metadata/managedFields")
                .valueStream()
                .filter(entry -> manager(entry).startsWith("kubectl")
                        || shareValue(entry.path("fieldsV1").at(podSpec), applied.at(podSpec)))
                .map(FormerManagerFields::manager)
                .collect(Collectors.toSet());
        ObjectNode moved = owners.objectNode();
        for (JsonNode entry : owners) {
            if (former.contains(manager(entry))
                    && !AgentOwnedFields.isManagedByAgent(entry)
                    && entry.path("fieldsV1").at(parent) instanceof ObjectNode fields
                    && fields.has("f:spec")) {
                merge(moved, fields.remove("f:spec"));
                removeEmptyParents((ObjectNode) entry.path("fieldsV1"), JsonPointer.compile(parent));
            }
        }
        if (moved.isEmpty()) {
            return false;
        }
        JsonNode own = owners.valueStream()
                .filter(AgentOwnedFields::isManagedByAgent)
                .findFirst()
                .orElseGet(() -> owners.addObject()
                        .put("manager", AgentOwnedFields.MANAGER)
                        .put("operation", "Apply")
                        .put("apiVersion", live.path("apiVersion").asText())
                        .put("fieldsType", "FieldsV1"));
        merge(own.withObject("/fieldsV1" + podSpec), moved);
        return true;
    }

    /** Removes the parents that have become empty, since an empty parent would mean that the manager owns it as a whole. */
    private static void removeEmptyParents(ObjectNode fields, JsonPointer path) {
        if (!path.matches() && fields.path(path.getMatchingProperty()) instanceof ObjectNode child) {
            removeEmptyParents(child, path.tail());
            if (child.isEmpty()) {
                fields.remove(path.getMatchingProperty());
            }
        }
    }

    /** Whether two sets of fields have a value in common. The key of a list item does not count, since every owner within the item has it. */
    private static boolean shareValue(JsonNode one, JsonNode other) {
        return one.propertyStream()
                .anyMatch(field -> other.has(field.getKey())
                        && !Set.of(".", "f:name").contains(field.getKey())
                        && (field.getValue().isEmpty() || shareValue(field.getValue(), other.path(field.getKey()))));
    }

    private static void merge(ObjectNode into, JsonNode fields) {
        fields.properties().forEach(field -> merge(into.withObjectProperty(field.getKey()), field.getValue()));
    }

    private static String manager(JsonNode entry) {
        return entry.path("manager").asText();
    }
}
