package io.qonnect.agent.reconcile.prune;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.Optional;

/**
 * Finds the pods for which a dropped policy must stay, because the same version has dropped their workload.
 *
 * @param dropped the objects that the command no longer lists
 */
record LeavingPodFinder(MemberClusterApi api, Command command, List<ObjectRef> dropped) {

    /** Returns a pod that a policy selects, if all such pods leave. A policy for pods that stay was dropped to change their rules. */
    Optional<String> selectedBy(ObjectRef ref) throws ApiFailure {
        JsonNode policy = ObjectScope.outlastsPods(ref.id()) ? api.find(ref).orElse(null) : null;
        if (policy == null || command.objects().stream().anyMatch(object -> selectsPodsOf(policy, object))) {
            return Optional.empty();
        }
        List<JsonNode> pods =
                api.list("v1", "Pod", ref.namespace(), OwnershipLabeler.selector(command.component())).stream()
                        .filter(pod -> ObjectScope.selectsPods(policy, pod.at("/metadata/labels")))
                        .toList();
        for (JsonNode pod : pods) {
            if (!leaves(pod)) {
                return Optional.empty();
            }
        }
        return pods.stream()
                .findFirst()
                .map(pod -> "Pod/" + pod.at("/metadata/name").asText());
    }

    private static boolean selectsPodsOf(JsonNode policy, JsonNode object) {
        String template = OwnershipLabeler.template(ObjectRef.of(object));
        return template != null && ObjectScope.selectsPods(policy, object.at(template + "/metadata/labels"));
    }

    private boolean leaves(JsonNode pod) throws ApiFailure {
        ObjectRef workload = KubeObjects.workloadOf(pod);
        return KubeObjects.isBeingDeleted(pod)
                || dropped.stream().anyMatch(workload::isSameObjectAs)
                || (ObsoleteObjectFinder.isWorkload(workload)
                        && api.find(workload)
                                .filter(live -> !KubeObjects.isBeingDeleted(live))
                                .isEmpty());
    }
}
