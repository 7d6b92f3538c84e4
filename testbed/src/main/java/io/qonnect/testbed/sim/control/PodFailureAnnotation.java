package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.PodBehaviour;

/**
 * Decides from a pod's failure annotation whether the pod is meant to crash. {@link PodBehaviour} describes the
 * annotation.
 */
final class PodFailureAnnotation {
    private PodFailureAnnotation() {}

    static boolean of(JsonNode pod) {
        String when =
                pod.path("metadata").path("annotations").path(PodBehaviour.FAIL).asText();
        boolean fails = when.equals("true");
        for (JsonNode container : pod.at("/spec/containers")) {
            for (JsonNode variable : container.path("env")) {
                String name = variable.path("name").asText();
                String value = variable.path("value").asText();
                fails |= when.equals(name + "=" + value);
                fails |= when.startsWith(name + "!=") && !when.equals(name + "!=" + value);
            }
        }
        return fails;
    }
}
