package io.qonnect.agent.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ApiFailure;
import io.qonnect.agent.reconcile.MemberApi;
import io.qonnect.kb.record.Json;

/** Holds a workload at one pod, by the annotation with which KEDA pauses a ScaledObject. A pause of anybody else is left alone. */
public final class KedaPause {
    private static final String PAUSED = "autoscaling.keda.sh/paused";
    private static final String PAUSED_REPLICAS = PAUSED + "-replicas";

    /** Marks a pause as that of the agent. */
    private static final String PROVING = "qonnect.io/proving";

    private final MemberApi api;

    public KedaPause(MemberApi api) {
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
        if (annotations.has(PROVING)) {
            return Result.Held;
        }
        if (annotations.has(PAUSED_REPLICAS) || annotations.path(PAUSED).asBoolean()) {
            return Result.PausedByOthers;
        }
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.putObject("annotations").put(PAUSED_REPLICAS, "1").put(PROVING, "true");
        api.patchMetadata(scaledObject, live, metadata);
        return Result.Held;
    }

    /** Ends the agent's pause, if there is one. */
    public void release(ObjectRef scaledObject) throws ApiFailure {
        JsonNode live = api.find(scaledObject).orElse(null);
        if (live != null && live.at("/metadata/annotations").has(PROVING)) {
            ObjectNode metadata = Json.mapper().createObjectNode();
            metadata.putObject("annotations").putNull(PAUSED_REPLICAS).putNull(PROVING);
            api.patchMetadata(scaledObject, live, metadata);
        }
    }
}
