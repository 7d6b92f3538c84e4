package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;

/** Reads Helm's annotation {@code helm.sh/resource-policy}, with which a chart protects an object from deletion. */
public final class HelmResourcePolicy {
    private static final String ANNOTATION = "helm.sh/resource-policy";

    private HelmResourcePolicy() {}

    /**
     * Whether the object must be kept when its application is deleted. As in Helm, case and surrounding spaces in the
     * annotation's value are ignored.
     */
    public static boolean keeps(JsonNode object) {
        return object.at("/metadata/annotations")
                .path(ANNOTATION)
                .asText()
                .strip()
                .equalsIgnoreCase("keep");
    }
}
