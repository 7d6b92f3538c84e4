package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;

/** Values of a chart, addressed by paths such as {@code kafka.external.host}. */
public final class ChartValues {
    private final ObjectNode root = Json.mapper().createObjectNode();

    public JsonNode json() {
        return root;
    }

    public JsonNode get(String path) {
        return root.at("/" + path.replace('.', '/'));
    }

    public ChartValues set(String path, Object value) {
        parent(path).set(leaf(path), Json.mapper().valueToTree(value));
        return this;
    }

    void remove(String path) {
        if (!get(path).isMissingNode()) {
            parent(path).remove(leaf(path));
        }
    }

    /** Adds values as Helm does: maps are merged, and anything else replaces what is there. */
    public ChartValues merge(JsonNode values) {
        merge(root, values);
        return this;
    }

    ChartValues merge(String path, JsonNode values) {
        return merge(new ChartValues().set(path, values).json());
    }

    private static void merge(ObjectNode target, JsonNode values) {
        values.forEachEntry((key, value) -> {
            if (value.isObject() && target.get(key) instanceof ObjectNode present) {
                merge(present, value);
            } else {
                target.set(key, value.deepCopy());
            }
        });
    }

    private ObjectNode parent(String path) {
        int dot = path.lastIndexOf('.');
        return dot < 0
                ? root
                : root.withObject("/" + path.substring(0, dot).replace('.', '/'), JsonNode.OverwriteMode.ALL, false);
    }

    private static String leaf(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /** Sets an annotation that restarts the pods of a chart when their Secrets change. */
    void restartWith(String annotations, Object secrets) {
        merge(annotations, Json.mapper().createObjectNode().put("qonnect.io/credentials-checksum", checksum(secrets)));
    }

    static String checksum(Object secrets) {
        return JsonHash.of(Json.mapper().valueToTree(secrets));
    }
}
