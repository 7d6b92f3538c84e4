package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import java.util.List;

/**
 * Keeps the pods of a workload running when another component takes it over. Changing the component's label in the pod
 * template would restart them, so the template keeps the earlier name until a wish changes something else in it.
 */
final class InheritedTemplate {
    private InheritedTemplate() {}

    /** Gives an object to apply the label of the live template, if a dry run shows no other difference. */
    static void keep(ObjectNode marked, JsonNode live, UpdateApi changes) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(marked);
        String template = ObjectLabels.template(ref);
        if (template == null || !Dropped.isWorkload(ref)) {
            return;
        }
        String labels = template + "/metadata/labels";
        JsonNode earlier = live.at(labels).path(ObjectLabels.COMPONENT);
        JsonNode wanted = marked.at(labels).path(ObjectLabels.COMPONENT);
        if (!earlier.isTextual() || !wanted.isTextual() || earlier.equals(wanted)) {
            return;
        }
        ObjectNode unchanged = marked.deepCopy();
        unchanged.withObject(labels).set(ObjectLabels.COMPONENT, earlier);
        unchanged.withObject("/metadata").remove(List.of("uid", "resourceVersion"));
        if (leavesTemplate(unchanged, live, template, changes)) {
            marked.withObject(labels).set(ObjectLabels.COMPONENT, earlier);
        }
    }

    /** A refusal is left to the real apply, which reports it. Without a dry run the label stays, which harms nothing. */
    private static boolean leavesTemplate(ObjectNode object, JsonNode live, String template, UpdateApi changes)
            throws ApiFailure {
        try {
            return changes.tryApply(object).at(template).equals(live.at(template));
        } catch (ApiFailure refused) {
            if (refused.isNoRehearsal() || refused.isInvalid()) {
                return refused.isNoRehearsal();
            }
            throw refused;
        }
    }
}
