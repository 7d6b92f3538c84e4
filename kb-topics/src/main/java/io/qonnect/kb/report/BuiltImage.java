package io.qonnect.kb.report;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A container image that a Kubernetes operator, such as Camel K's, has built in one cluster. Other clusters can run it
 * instead of building it again.
 *
 * @param object kind and name of the object, as {@link io.qonnect.kb.application.ObjectIds} writes them
 * @param source hash of the manifests from which the image was built
 * @param image full name of the image, with its registry
 * @param architecture architecture of the nodes for which it was built, such as {@code amd64}
 * @param settings what the operator of another cluster must be told to run the image
 */
public record BuiltImage(
        String object, String source, String image, String architecture, Map<String, String> settings) {
    public BuiltImage {
        settings = settings == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(settings));
    }
}
