package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectView;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Switches the trait {@code health} on for new integrations of Camel K. Without it a pod is ready as soon as its JVM
 * starts, which may be many seconds before its routes run or fail. An integration that runs without the trait is left
 * so, because adding it would build and start the integration again.
 */
final class CamelHealthTrait {
    /** Marks an integration whose trait was added here. */
    private static final String ADDED = "qonnect.io/health-trait";

    private static final String ANNOTATION = "trait.camel.apache.org/";

    private CamelHealthTrait() {}

    /**
     * Returns whether an object is an integration that says nothing about its health. One with an image of its own is
     * not, as the image may have no health checks.
     */
    static boolean isLacking(JsonNode object) {
        if (!ObjectView.isIntegration(ObjectRef.of(object))) {
            return false;
        }
        boolean annotated = object.at("/metadata/annotations").properties().stream()
                .map(Map.Entry::getKey)
                .anyMatch(key -> key.startsWith(ANNOTATION + "health.") || key.equals(ANNOTATION + "container.image"));
        return !annotated
                && Stream.of(object.path("spec"), object.at("/spec/integration"))
                        .noneMatch(spec -> spec.has("integrationKit")
                                || spec.path("traits").has("health")
                                || spec.at("/traits/container").has("image"));
    }

    /** @param live the live object; null = there is none */
    static void add(ObjectNode object, @Nullable JsonNode live) {
        if (!isLacking(object)
                || (live != null && !live.at("/metadata/annotations").has(ADDED))) {
            return;
        }
        ObjectNode annotations = object.withObject("/metadata/annotations").put(ADDED, "true");
        if (object.path("kind").asText().equals("Pipe")) {
            annotations.put(ANNOTATION + "health.enabled", "true"); // older Pipes have no field for traits
        } else {
            object.withObject("/spec/traits/health").put("enabled", true);
        }
    }
}
