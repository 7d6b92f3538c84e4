package io.qonnect.agent.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import org.jspecify.annotations.Nullable;

/**
 * An autoscaler that may scale an object of a component.
 *
 * @param target the object that it scales
 * @param scaledObject KEDA's object, through which the target can be scaled up from zero; null = not a KEDA autoscaler
 * @param sleeps whether it may scale to zero
 */
public record Autoscaler(ObjectRef target, @Nullable ObjectRef scaledObject, boolean sleeps) {
    public static final String KEDA_API = "keda.sh/v1alpha1";
    public static final String SCALED_OBJECT = "ScaledObject";

    /**
     * Returns a KEDA autoscaler, whose minimum is zero unless its settings specify another one.
     *
     * @param settings the spec of the ScaledObject
     */
    public static Autoscaler ofKeda(ObjectRef target, String name, JsonNode settings) {
        return new Autoscaler(
                target,
                new ObjectRef(KEDA_API, SCALED_OBJECT, target.namespace(), name),
                settings.path("minReplicaCount").asInt(0) == 0
                        || settings.path("idleReplicaCount").asInt(1) == 0);
    }

    /**
     * Returns whether a new version must run one pod, to show that it works, before the autoscaler may scale it to
     * zero. This applies only to KEDA autoscalers that may scale to zero, because the agent uses KEDA to hold that pod.
     */
    public boolean needsStartupVerification() {
        return sleeps && scaledObject != null;
    }
}
