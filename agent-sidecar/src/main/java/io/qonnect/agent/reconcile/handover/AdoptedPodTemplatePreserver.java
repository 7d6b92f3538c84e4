package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.record.JsonHash;
import java.util.List;

/**
 * Keeps the pods of an adopted workload running. Adding QONNECT's labels to its pod template would restart all of its
 * pods, so the template stays unlabelled until a new manifest changes it. An annotation of the workload holds the hash
 * of the labelled template that would otherwise have been applied.
 */
public final class AdoptedPodTemplatePreserver {
    private static final String ANNOTATION = "qonnect.io/unmarked-template";
    private static final String DOMAIN = "qonnect.io/";
    private static final List<String> METADATA_MAPS = List.of("labels", "annotations");

    private AdoptedPodTemplatePreserver() {}

    /**
     * Annotates a live workload with the hash of its labelled pod template, so that the next apply leaves the template
     * unlabelled and does not restart the pods.
     */
    static void annotate(ObjectNode live, ObjectNode marked, String template) {
        live.withObject("/metadata/annotations").put(ANNOTATION, hash(marked, template));
    }

    /**
     * Removes QONNECT's labels from the pod template of an object to apply, if the template is unchanged since the
     * workload was adopted. The hash in the live object's annotation identifies the adopted template.
     */
    public static void keep(ObjectNode marked, JsonNode live) {
        String template = OwnershipLabeler.template(ObjectRef.of(marked));
        String annotation = live.at("/metadata/annotations").path(ANNOTATION).asText();
        if (template == null || annotation.isEmpty()) {
            return;
        }
        // The workload may be passing to another component or application. The stored hash then covers the previous
        // owner's labels, so also compute the hash with these.
        ObjectNode asBefore = marked.deepCopy();
        asBefore.withObject(template + "/metadata/labels")
                .put(OwnershipLabeler.COMPONENT, OwnershipLabeler.ownerOf(live).component())
                .put(
                        OwnershipLabeler.APPLICATION,
                        OwnershipLabeler.ownerOf(live).application());
        String wanted = hash(marked, template);
        if (annotation.equals(wanted) || annotation.equals(hash(asBefore, template))) {
            removeLabels(marked, template);
            marked.withObject("/metadata/annotations").put(ANNOTATION, wanted);
        }
    }

    /** Adds to a patch of an adopted workload's annotations the hash for its next owner, if the pod template is unchanged. */
    static void passOn(ObjectNode marked, JsonNode live, ObjectNode annotations) {
        keep(marked, live);
        JsonNode hash = marked.at("/metadata/annotations").path(ANNOTATION);
        if (hash.isTextual()) {
            annotations.set(ANNOTATION, hash);
        }
    }

    /** Removes QONNECT's labels and annotations from the pod template. */
    static void removeLabels(ObjectNode marked, String template) {
        ObjectNode metadata = marked.withObject(template + "/metadata");
        for (String each : METADATA_MAPS) {
            if (metadata.path(each) instanceof ObjectNode map) {
                map.properties().removeIf(mark -> mark.getKey().startsWith(DOMAIN));
                if (map.isEmpty()) {
                    metadata.remove(each);
                }
            }
        }
    }

    private static String hash(JsonNode marked, String template) {
        return JsonHash.of(marked.at(template)).substring(0, 16);
    }
}
