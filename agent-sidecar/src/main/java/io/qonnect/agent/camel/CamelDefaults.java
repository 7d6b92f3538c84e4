package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Switches the trait {@code health} on for new integrations. Without it a pod is ready as soon as its JVM starts, which may be
 * many seconds before its routes run or fail. An integration that runs without the trait is left so, because adding it would
 * build and start the integration again.
 */
final class CamelDefaults {
    /** Marks an integration whose trait {@code health} was added here. */
    private static final String HEALTH_ADDED = "qonnect.io/health-trait";

    private CamelDefaults() {}

    /** Whether the operator builds the image, because the object names neither an image nor a kit. */
    static boolean isBuiltByOperator(JsonNode object) {
        return !CamelTraits.of(object, "container").has("image")
                && !object.path("spec").has("integrationKit")
                && !object.at("/spec/integration").has("integrationKit");
    }

    /**
     * Adds the trait, unless the object names it or has an image of its own, which may have no health checks.
     *
     * @param live the live object; null = there is none
     */
    static void add(ObjectNode object, @Nullable JsonNode live) {
        if (!isBuiltByOperator(object)
                || !CamelTraits.of(object, "health").isMissingNode()
                || (live != null && !live.at("/metadata/annotations").has(HEALTH_ADDED))) {
            return;
        }
        ObjectNode annotations = object.withObject("/metadata/annotations").put(HEALTH_ADDED, "true");
        if (object.path("kind").asText().equals("Pipe")) {
            annotations.put(CamelTraits.ANNOTATION + "health.enabled", "true"); // older Pipes have no field for traits
        } else {
            object.withObject("/spec/traits/health").put("enabled", true);
        }
    }
}
