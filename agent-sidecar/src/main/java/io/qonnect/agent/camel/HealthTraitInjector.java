package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.camel.CamelTraitEditor;
import org.jspecify.annotations.Nullable;

/**
 * Enables the {@code health} trait for new integrations. Without the trait a pod is ready as soon as its JVM starts,
 * which may be many seconds before its routes run or fail. An integration that already runs without the trait is left
 * unchanged, because adding the trait would rebuild and restart it.
 */
final class HealthTraitInjector {
    /** Annotation of an integration to which the agent added the {@code health} trait. */
    private static final String HEALTH_ADDED = "qonnect.io/health-trait";

    private HealthTraitInjector() {}

    /**
     * Adds the trait, unless the object already configures it.
     *
     * @param live the live object; null = there is none
     */
    static void add(ObjectNode object, @Nullable JsonNode live) {
        if (!CamelTraitEditor.of(object, "health").isMissingNode()
                || (live != null && !live.at("/metadata/annotations").has(HEALTH_ADDED))) {
            return;
        }
        object.withObject("/metadata/annotations").put(HEALTH_ADDED, "true");
        CamelTraitEditor.set(object, "health.enabled", true);
    }
}
