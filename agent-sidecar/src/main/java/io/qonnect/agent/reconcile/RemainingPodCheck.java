package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.operators.OperatorManagedKind;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.util.List;
import java.util.Optional;

/** Asks the API server whether a stopped component still has pods, since a watch may have missed one. */
final class RemainingPodCheck {

    private RemainingPodCheck() {}

    static boolean hasPods(MemberClusterApi api, ComponentKey component, AppInventory inventory, InventoryEntry entry)
            throws ApiFailure {
        return hasOwnPods(api, component, inventory) || hasOperatedPods(api, entry);
    }

    private static boolean hasOperatedPods(MemberClusterApi api, InventoryEntry entry) throws ApiFailure {
        for (ObjectRef ref : entry.orphaned() ? List.<ObjectRef>of() : entry.objects()) {
            Optional<OperatorManagedKind> kind = OperatorManagedKinds.of(ref);
            if (kind.isPresent()
                    && !api.list("v1", "Pod", ref.namespace(), kind.get().podLabel() + "=" + ref.name())
                            .isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a component has pods, not counting the pods of workloads that no longer belong to the component.
     */
    private static boolean hasOwnPods(MemberClusterApi api, ComponentKey component, AppInventory inventory)
            throws ApiFailure {
        if (!api.hasPods(component)) {
            return false;
        }
        AppKey application = component.application();
        List<JsonNode> pods = api.list("v1", "Pod", application.namespace(), OwnershipLabeler.selector(component));
        // an empty list means that a pod ended between the two requests; count the pod as present until the next
        // attempt confirms that it is gone
        return pods.isEmpty()
                || !pods.stream().allMatch(pod -> ObjectOwnershipTransfer.isGivenUp(pod, component, inventory));
    }
}
