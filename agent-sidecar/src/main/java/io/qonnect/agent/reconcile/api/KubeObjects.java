package io.qonnect.agent.reconcile.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.stream.Stream;

/** Reads what many steps need to know of Kubernetes objects. */
public final class KubeObjects {
    private KubeObjects() {}

    /** Returns whether the object is being deleted. */
    public static boolean isBeingDeleted(JsonNode object) {
        return object.path("metadata").has("deletionTimestamp");
    }

    /** Returns the command's own and shared objects. */
    public static List<ObjectRef> refsOf(Command command) {
        return Stream.concat(command.objects().stream(), command.shared().stream())
                .map(ObjectRef::of)
                .distinct()
                .toList();
    }

    /** Whether the Deployment of an operator has a ready pod. */
    public static boolean hasReadyPod(JsonNode deployment) {
        return deployment.at("/status/readyReplicas").asInt() > 0;
    }
}
