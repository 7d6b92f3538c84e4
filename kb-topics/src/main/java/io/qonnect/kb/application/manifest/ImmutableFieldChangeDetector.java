package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the immutable fields of Kubernetes objects, by kind, according to the API reference and validation. Both
 * manifests may lack defaults that the server fills in.
 */
final class ImmutableFieldChangeDetector {
    /** Mutable fields of a StatefulSet. */
    private static final Set<String> MUTABLE_STATEFUL_SET_FIELDS = Set.of(
            "replicas",
            "ordinals",
            "template",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");

    private ImmutableFieldChangeDetector() {}

    /** Returns the changed immutable fields as text; empty = none. */
    static String changed(JsonNode before, JsonNode after) {
        Set<String> changed = new TreeSet<>();
        JsonNode was = before.path("spec");
        JsonNode is = after.path("spec");
        switch (after.path("kind").asText()) {
            case "Deployment", "DaemonSet", "ReplicaSet" -> compare(changed, "selector", was, is);
            case "StatefulSet" -> {
                Set<String> fields = new TreeSet<>();
                was.fieldNames().forEachRemaining(fields::add);
                is.fieldNames().forEachRemaining(fields::add);
                fields.removeAll(MUTABLE_STATEFUL_SET_FIELDS);
                fields.forEach(field -> compare(changed, field, was, is));
            }
            case "Service" -> compareService(changed, was, is);
            case "ConfigMap", "Secret" -> compareData(changed, before, after);
            case "RoleBinding" -> compare(changed, "roleRef", before, after);
            case "PersistentVolumeClaim" -> {
                compare(changed, "accessModes", was, is);
                if (is.hasNonNull("storageClassName")) {
                    compare(changed, "storageClassName", was, is);
                }
                compare(changed, "volumeMode", was, is);
            }
            default -> {
                // for all other kinds, only the API server detects a change of an immutable field
            }
        }
        return String.join(" and ", changed);
    }

    private static void compareService(Set<String> changed, JsonNode before, JsonNode after) {
        if (isHeadless(before) != isHeadless(after)) {
            changed.add("clusterIP");
        }
        if (isLoadBalancer(before) && isLoadBalancer(after)) {
            compare(changed, "loadBalancerClass", before, after);
        }
    }

    private static boolean isHeadless(JsonNode service) {
        return service.path("clusterIP").asText().equals("None");
    }

    private static boolean isLoadBalancer(JsonNode service) {
        return service.path("type").asText().equals("LoadBalancer");
    }

    private static void compareData(Set<String> changed, JsonNode before, JsonNode after) {
        if (before.path("immutable").asBoolean()) {
            compare(changed, "data", before, after);
            compare(changed, "stringData", before, after);
            compare(changed, "binaryData", before, after);
            if (!after.path("immutable").asBoolean()) {
                changed.add("immutable");
            }
        }
        if (after.path("kind").asText().equals("Secret")
                && !before.path("type")
                        .asText("Opaque")
                        .equals(after.path("type").asText("Opaque"))) {
            changed.add("type");
        }
    }

    private static void compare(Set<String> changed, String field, JsonNode before, JsonNode after) {
        if (!normalised(field, before.path(field)).equals(normalised(field, after.path(field)))) {
            changed.add(field);
        }
    }

    /** Normalises a value: removes server defaults and unifies spellings. */
    private static JsonNode normalised(String field, JsonNode value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (field.equals("podManagementPolicy") && isUnset(value)) {
            return nodes.textNode("OrderedReady");
        }
        if (field.equals("volumeMode") && isUnset(value)) {
            return nodes.textNode("Filesystem");
        }
        if (field.equals("storage") && value.isValueNode()) {
            Long bytes = KubernetesQuantityParser.units(value.asText()).orNull();
            return bytes == null ? value : nodes.numberNode(bytes);
        }
        if (value instanceof ObjectNode object) {
            ObjectNode plain = nodes.objectNode();
            object.properties().forEach(each -> put(plain, each.getKey(), each.getValue()));
            if (field.equals("volumeClaimTemplates")) {
                plain.remove(Set.of("apiVersion", "kind", "status"));
                plain.withObject("/spec").set("volumeMode", normalised("volumeMode", plain.at("/spec/volumeMode")));
            }
            return plain;
        }
        if (value instanceof ArrayNode array) {
            ArrayNode plain = nodes.arrayNode();
            array.forEach(each -> plain.add(normalised(field, each)));
            return plain.isEmpty() ? nodes.nullNode() : plain;
        }
        return isUnset(value) ? nodes.nullNode() : value;
    }

    private static void put(ObjectNode plain, String field, JsonNode value) {
        JsonNode normalisedValue = normalised(field, value);
        if (!isUnset(normalisedValue)) {
            plain.set(field, normalisedValue);
        }
    }

    private static boolean isUnset(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || (value.isContainerNode() && value.isEmpty())
                || (value.isTextual() && value.asText().isEmpty());
    }
}
