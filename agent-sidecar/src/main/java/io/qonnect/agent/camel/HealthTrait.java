package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.camel.Traits;
import org.jspecify.annotations.Nullable;

/**
 * Switches the trait {@code health} on for new integrations. Without it a pod is ready as soon as its JVM starts, which may be
 * many seconds before its routes run or fail. An integration that runs without the trait is left so, because adding it would
 * build and start the integration again.
 */
final class HealthTrait {
    /** Marks an integration whose trait {@code health} was added here. */
    private static final String HEALTH_ADDED = "qonnect.io/health-trait";

    private HealthTrait() {}

    /**
     * Adds the trait, unless the object names it.
     *
     * @param live the live object; null = there is none
     */
    static void add(ObjectNode object, @Nullable JsonNode live) {
        if (!Traits.of(object, "health").isMissingNode()
                || (live != null && !live.at("/metadata/annotations").has(HEALTH_ADDED))) {
            return;
        }
        object.withObject("/metadata/annotations").put(HEALTH_ADDED, "true");
        Traits.set(object, "health.enabled", true);
    }
}
