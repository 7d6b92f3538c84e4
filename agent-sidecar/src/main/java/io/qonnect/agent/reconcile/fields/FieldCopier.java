package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.IntStream;

/**
 * Copies the field that a JSON pointer names from a live object to a manifest. An index into a list counts in the manifest.
 * If the item there has a name, the live item of that name is its counterpart, because webhooks and new versions reorder lists.
 */
final class FieldCopier {
    private FieldCopier() {}

    /** Gives the manifest the live value of a field, or removes the field if the live object lacks it. */
    static void copy(JsonNode manifest, JsonNode live, JsonPointer field) {
        if (field.matches()) {
            return;
        }
        if (manifest instanceof ObjectNode object) {
            copyProperty(object, live, field);
        } else if (manifest instanceof ArrayNode list && field.getMatchingIndex() >= 0) {
            copyItem(list, live, field);
        }
    }

    private static void copyProperty(ObjectNode manifest, JsonNode live, JsonPointer field) {
        String name = field.getMatchingProperty();
        JsonNode value = live.path(name);
        if (field.tail().matches() && value.isMissingNode()) {
            manifest.remove(name);
        } else if (field.tail().matches()) {
            manifest.set(name, value.deepCopy());
        } else if (manifest.hasNonNull(name)) {
            copy(manifest.get(name), value, field.tail());
        } else if (value.isObject()) {
            ObjectNode parent = manifest.objectNode();
            copy(parent, value, field.tail());
            if (!parent.isEmpty()) {
                manifest.set(name, parent);
            }
        }
    }

    private static void copyItem(ArrayNode manifest, JsonNode live, JsonPointer field) {
        int index = field.getMatchingIndex();
        JsonNode value = live.path(liveIndex(manifest, live, index));
        if (value.isMissingNode()) {
            return;
        }
        if (!field.tail().matches()) {
            copy(manifest.path(index), value, field.tail());
        } else if (index < manifest.size()) {
            manifest.set(index, value.<JsonNode>deepCopy());
        } else if (manifest.valueStream().noneMatch(item -> item.equals(value) || haveSameName(item, value))) {
            manifest.add(value.<JsonNode>deepCopy());
        }
    }

    /** Returns the pointer that names, in the live object, the field that the given pointer names in the manifest. */
    static JsonPointer inLive(JsonNode manifest, JsonNode live, JsonPointer field) {
        if (field.matches()) {
            return field;
        }
        if (live.isArray()) {
            int index = liveIndex(manifest, live, field.getMatchingIndex());
            return JsonPointer.empty()
                    .appendIndex(index)
                    .append(inLive(manifest.path(field.getMatchingIndex()), live.path(index), field.tail()));
        }
        String name = field.getMatchingProperty();
        return JsonPointer.empty()
                .appendProperty(name)
                .append(inLive(manifest.path(name), live.path(name), field.tail()));
    }

    /** Returns the index of the live counterpart of a manifest's item; the size of the live list = there is none. */
    private static int liveIndex(JsonNode manifest, JsonNode live, int index) {
        JsonNode item = manifest.path(index);
        if (!item.has("name")) {
            return index < 0 ? live.size() : index;
        }
        return haveSameName(item, live.path(index))
                ? index
                : IntStream.range(0, live.size())
                        .filter(other -> haveSameName(item, live.path(other)))
                        .findFirst()
                        .orElse(live.size());
    }

    private static boolean haveSameName(JsonNode one, JsonNode other) {
        return one.has("name") && one.path("name").equals(other.path("name"));
    }
}
