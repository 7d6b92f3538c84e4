package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ObsoleteObjectFinder;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import java.util.List;

/**
 * Keeps the pods of a workload running when another component takes the workload over. Changing the component label in
 * the pod template would restart the pods, so the template keeps the previous component's name until a new manifest
 * changes something else in the template.
 */
public final class InheritedPodTemplatePreserver {
    private InheritedPodTemplatePreserver() {}

    /**
     * Copies the component label of the live pod template to the object to apply, if a dry run shows no other change to
     * the template.
     */
    public static void keep(ObjectNode marked, JsonNode live, ObjectUpdateApi updateApi) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(marked);
        String template = OwnershipLabeler.template(ref);
        if (template == null || !ObsoleteObjectFinder.isWorkload(ref)) {
            return;
        }
        String labels = template + "/metadata/labels";
        JsonNode earlier = live.at(labels).path(OwnershipLabeler.COMPONENT);
        JsonNode wanted = marked.at(labels).path(OwnershipLabeler.COMPONENT);
        if (!earlier.isTextual() || !wanted.isTextual() || earlier.equals(wanted)) {
            return;
        }
        ObjectNode unchanged = marked.deepCopy();
        unchanged.withObject(labels).set(OwnershipLabeler.COMPONENT, earlier);
        unchanged.withObject("/metadata").remove(List.of("uid", "resourceVersion"));
        if (leavesTemplate(unchanged, live, template, updateApi)) {
            marked.withObject(labels).set(OwnershipLabeler.COMPONENT, earlier);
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
