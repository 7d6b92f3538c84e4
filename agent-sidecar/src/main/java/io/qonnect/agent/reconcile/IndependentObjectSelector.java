package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.command.DefaultServiceAccount;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Selects the objects of a command that can be created at the same time. */
final class IndependentObjectSelector {

    private IndependentObjectSelector() {}

    /**
     * Returns the missing objects that start no pods and need no other object. Workloads are left to a later step,
     * because their pods need these objects from the start.
     *
     * @param live the objects that the command may write; empty = the object does not exist
     */
    static List<JsonNode> toCreate(List<JsonNode> objects, Map<ObjectRef, Optional<JsonNode>> live) {
        return objects.stream()
                .filter(IndependentObjectSelector::isIndependent)
                .filter(object -> Optional.empty().equals(live.get(ObjectRef.of(object))))
                .toList();
    }

    private static boolean isIndependent(JsonNode object) {
        ObjectRef ref = ObjectRef.of(object);
        return ref.apiVersion().equals("v1")
                && switch (ref.kind()) {
                    case "ConfigMap", "Service" -> true;
                    // Kubernetes may be creating the default account at the same time
                    case "ServiceAccount" -> !DefaultServiceAccount.is(ref);
                    // Kubernetes deletes a token whose account does not exist yet
                    case "Secret" -> !object.path("type").asText().equals("kubernetes.io/service-account-token");
                    default -> false;
                };
    }
}
