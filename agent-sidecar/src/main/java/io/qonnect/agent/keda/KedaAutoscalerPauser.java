package io.qonnect.agent.keda;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.record.Json;

/**
 * Holds a workload at one pod, using the annotation that pauses a KEDA ScaledObject. A pause that somebody else has set
 * is left alone.
 */
public final class KedaAutoscalerPauser {
    private static final String PAUSED = "autoscaling.keda.sh/paused";
    private static final String PAUSED_REPLICAS = PAUSED + "-replicas";

    /** Annotation that marks a pause as set by the agent. */
    private static final String AGENT_PAUSE_ANNOTATION = "qonnect.io/proving";

    private final MemberClusterApi api;

    public KedaAutoscalerPauser(MemberClusterApi api) {
        this.api = api;
    }

    /** The result of an attempt to hold a workload. */
    public enum Result {
        Held,
        /** The ScaledObject does not exist yet. */
        Missing,
        PausedByOthers
    }

    public Result hold(ObjectRef scaledObject) throws ApiFailure {
        JsonNode live = api.find(scaledObject).orElse(null);
        if (live == null) {
            return Result.Missing;
        }
        JsonNode annotations = live.at("/metadata/annotations");
        if (annotations.has(AGENT_PAUSE_ANNOTATION)) {
            return Result.Held;
        }
        if (annotations.has(PAUSED_REPLICAS) || annotations.path(PAUSED).asBoolean()) {
            return Result.PausedByOthers;
        }
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.putObject("annotations").put(PAUSED_REPLICAS, "1").put(AGENT_PAUSE_ANNOTATION, "true");
        api.patchMetadata(scaledObject, live, metadata);
        return Result.Held;
    }

    /** Ends the agent's pause, if there is one. */
    public void release(ObjectRef scaledObject) throws ApiFailure {
        JsonNode live = api.find(scaledObject).orElse(null);
        if (live != null && live.at("/metadata/annotations").has(AGENT_PAUSE_ANNOTATION)) {
            ObjectNode metadata = Json.mapper().createObjectNode();
            metadata.putObject("annotations").putNull(PAUSED_REPLICAS).putNull(AGENT_PAUSE_ANNOTATION);
            api.patchMetadata(scaledObject, live, metadata);
        }
    }
}
