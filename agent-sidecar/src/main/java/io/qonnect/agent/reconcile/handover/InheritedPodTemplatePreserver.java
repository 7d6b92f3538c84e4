package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.prune.ObsoleteObjectFinder;
import io.qonnect.kb.record.Json;
import java.util.List;

/**
 * Keeps the pods of a workload running when another component or application takes the workload over. Changing the
 * owner's labels in the pod template would restart the pods, so the template names the previous owner until a new
 * manifest changes something else in the template.
 */
public final class InheritedPodTemplatePreserver {
    private InheritedPodTemplatePreserver() {}

    /**
     * Copies the owner labels of the live pod template to the object to apply, if a dry run shows no other change to
     * the template.
     */
    public static void keep(ObjectNode marked, JsonNode live, ObjectUpdateApi updateApi) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(marked);
        String template = OwnershipLabeler.template(ref);
        if (template == null || !ObsoleteObjectFinder.isWorkload(ref)) {
            return;
        }
        String labels = template + "/metadata/labels";
        ObjectNode earlier = Json.mapper().createObjectNode();
        for (String label : List.of(OwnershipLabeler.APPLICATION, OwnershipLabeler.COMPONENT)) {
            JsonNode before = live.at(labels).path(label);
            JsonNode wanted = marked.at(labels).path(label);
            if (before.isTextual() && wanted.isTextual() && !before.equals(wanted)) {
                earlier.set(label, before);
            }
        }
        if (earlier.isEmpty()) {
            return;
        }
        ObjectNode unchanged = marked.deepCopy();
        unchanged.withObject(labels).setAll(earlier);
        unchanged.withObject("/metadata").remove(List.of("uid", "resourceVersion"));
        if (leavesTemplate(unchanged, live, template, updateApi)) {
            marked.withObject(labels).setAll(earlier);
        }
    }

    /**
     * Returns whether a dry run leaves the pod template unchanged. Returns false for an invalid object, which the real
     * apply then reports. Returns true if dry runs are not supported, as the template may safely go on naming the
     * component that owned it earlier.
     */
    private static boolean leavesTemplate(ObjectNode object, JsonNode live, String template, ObjectUpdateApi updateApi)
            throws ApiFailure {
        try {
            return updateApi.dryRunApply(object).at(template).equals(live.at(template));
        } catch (ApiFailure refused) {
            if (refused.isDryRunUnsupported() || refused.isInvalid()) {
                return refused.isDryRunUnsupported();
            }
            throw refused;
        }
    }
}
