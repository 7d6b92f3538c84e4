package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;

/** Reads Helm's annotation {@code helm.sh/resource-policy}, with which a chart protects an object from deletion. */
public final class ResourcePolicy {
    private static final String ANNOTATION = "helm.sh/resource-policy";

    private ResourcePolicy() {}

    /** Whether the object must outlive its application. Helm ignores case and spaces in the value, too. */
    public static boolean keeps(JsonNode object) {
        return object.at("/metadata/annotations")
                .path(ANNOTATION)
                .asText()
                .strip()
                .equalsIgnoreCase("keep");
    }
}
