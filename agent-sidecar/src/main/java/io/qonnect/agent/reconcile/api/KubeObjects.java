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

    /**
     * Returns the workload that owns a pod. A Deployment is derived from the name of its ReplicaSet, which consists of
     * the Deployment's name and the pod template hash.
     */
    public static ObjectRef workloadOf(JsonNode pod) {
        JsonNode owner = pod.at("/metadata/ownerReferences/0");
        String name = owner.path("name").asText();
        String suffix = "-" + pod.at("/metadata/labels/pod-template-hash").asText();
        boolean ofDeployment = owner.path("kind").asText().equals("ReplicaSet") && name.endsWith(suffix);
        return new ObjectRef(
                owner.path("apiVersion").asText(),
                ofDeployment ? "Deployment" : owner.path("kind").asText(),
                pod.at("/metadata/namespace").asText(),
                ofDeployment ? name.substring(0, name.length() - suffix.length()) : name);
    }
}
