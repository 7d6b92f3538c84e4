package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Determines from manifests which workloads' pods a Service selects. */
public final class ServiceSelectorMatcher {
    private static final String INTEGRATION = "camel.apache.org/integration";

    private ServiceSelectorMatcher() {}

    /** Whether the selector of a Service matches the pods that an object creates, as far as its manifest shows. */
    public static boolean selects(JsonNode service, JsonNode object) {
        JsonNode selector = service.at("/spec/selector");
        JsonNode labels = podLabels(object);
        return !selector.isEmpty()
                && selector.properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
    }

    /** Returns the labels of the pods that an object creates, as far as its manifest shows. */
    public static JsonNode podLabels(JsonNode object) {
        if (object.path("apiVersion").asText().startsWith("camel.apache.org/")) {
            ObjectNode labels = JsonNodeFactory.instance.objectNode();
            return labels.put(INTEGRATION, object.at("/metadata/name").asText());
        }
        boolean scheduled = object.path("kind").asText().equals("CronJob");
        return object.at((scheduled ? "/spec/jobTemplate" : "") + "/spec/template/metadata/labels");
    }
}
