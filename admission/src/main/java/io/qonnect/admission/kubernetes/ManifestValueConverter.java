package io.qonnect.admission.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.admission.document.AmbiguousScalar;
import io.qonnect.admission.document.LocatedValue;
import java.util.List;
import java.util.Map;

/**
 * Converts unquoted words in manifests as kubectl does, depending on the type of their field. {@code suspend: yes}
 * becomes true and {@code defaultMode: 0400} becomes 256, but {@code no} stays a string as the value of an environment
 * variable.
 */
public final class ManifestValueConverter {
    private static final double WHOLE = 1L << 53;

    private ManifestValueConverter() {}

    /**
     * Returns the document with the unquoted words in its manifests converted. May be called before the document has
     * been validated as an application.
     */
    public static LocatedValue inApplication(LocatedValue document) {
        JsonNode root = document.value();
        JsonNode valued = root;
        for (String tier : List.of("cloud_svc", "fog_svc", "edge_svc")) {
            valued = with(valued, tier, objects(root.path(tier)));
        }
        JsonNode spec = root.path("spec");
        if (spec.path("components") instanceof ArrayNode components) {
            ArrayNode all = components.arrayNode();
            components.forEach(c -> all.add(with(c, "manifests", objects(c.path("manifests")))));
            valued = with(valued, "spec", with(spec, "components", all));
        }
        return document.withSameStructure(valued);
    }

    private static JsonNode with(JsonNode node, String field, JsonNode value) {
        if (!node.has(field) || !(node instanceof ObjectNode object)) {
            return node;
        }
        ObjectNode copy = object.objectNode();
        copy.setAll(object);
        return copy.set(field, value);
    }

    private static JsonNode objects(JsonNode list) {
        if (!(list instanceof ArrayNode all)) {
            return list;
        }
        ArrayNode copy = all.arrayNode();
        all.forEach(object -> copy.add(object(object)));
        return copy;
    }

    private static JsonNode object(JsonNode object) {
        String kind = object.path("kind").asText();
        if (kind.endsWith("List") && object.path("items").isArray()) {
            return with(object, "items", objects(object.path("items")));
        }
        return value(
                object,
                KubernetesSchema.of(object.path("apiVersion").asText(), kind).orElse(KubernetesSchema.OTHERS));
    }

    private static JsonNode value(JsonNode node, ValueType type) {
        if (node instanceof AmbiguousScalar scalar) {
            return convertScalar(scalar, type.form());
        }
        if (node instanceof ObjectNode object) {
            Map<String, ValueType> fields = KubernetesSchema.fields(type);
            ObjectNode copy = object.objectNode();
            object.properties()
                    .forEach(field -> copy.set(
                            field.getKey(),
                            value(field.getValue(), fields.getOrDefault(field.getKey(), type.elementType()))));
            return copy;
        }
        if (node instanceof ArrayNode list) {
            ArrayNode copy = list.arrayNode();
            list.forEach(item -> copy.add(value(item, type.elementType())));
            return copy;
        }
        boolean whole = node.isDouble()
                && node.doubleValue() == Math.rint(node.doubleValue())
                && Math.abs(node.doubleValue()) < WHOLE;
        return whole ? number(node.longValue()) : node;
    }

    private static JsonNode convertScalar(AmbiguousScalar scalar, ValueType.Form wanted) {
        boolean text = switch (wanted) {
            case STRING, BYTES, TIME -> true;
            case INT_OR_STRING -> !scalar.kubectlValue().isNumber();
            default -> false;
        };
        if (!text) {
            return scalar.kubectlValue();
        }
        // a number in a string field is not converted; validation rejects it later with a specific message
        return scalar.isText() ? TextNode.valueOf(scalar.textValue()) : scalar;
    }

    private static JsonNode number(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }
}
