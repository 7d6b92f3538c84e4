package io.qonnect.admission.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import java.util.List;
import java.util.Set;

/**
 * Removes the fields that API servers and controllers write, which appear in the output of {@code kubectl get -o yaml}.
 * Applying these fields would cause an endless conflict with the controller, or fail in any cluster but the original
 * one.
 */
public final class ServerFieldRemover {
    private static final Set<String> METADATA_FIELDS = Set.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "managedFields",
            "selfLink");

    /** Marks a claim whose volume was chosen by a controller. Other clusters do not have that volume. */
    private static final String BOUND = "pv.kubernetes.io/bound-by-controller";

    private static final List<String> ANNOTATIONS = List.of(
            "kubectl.kubernetes.io/last-applied-configuration",
            "deployment.kubernetes.io/revision",
            "deprecated.daemonset.template.generation",
            "autoscaling.alpha.kubernetes.io/conditions",
            "autoscaling.alpha.kubernetes.io/current-metrics",
            "batch.kubernetes.io/job-tracking",
            "pv.kubernetes.io/bind-completed",
            BOUND,
            "volume.kubernetes.io/selected-node",
            "volume.kubernetes.io/storage-provisioner",
            "volume.beta.kubernetes.io/storage-provisioner");

    /** Labels that a Job sets on its pods; the first two contain its uid. */
    private static final List<String> JOB_LABELS =
            List.of("batch.kubernetes.io/controller-uid", "controller-uid", "batch.kubernetes.io/job-name", "job-name");

    /**
     * Finalizers that Kubernetes sets and removes itself. Any other finalizer blocks deletion until the controller that
     * set it removes it.
     */
    private static final Set<String> FINALIZERS = Set.of(
            "kubernetes.io/pvc-protection",
            "service.kubernetes.io/load-balancer-cleanup",
            "foregroundDeletion",
            "orphan");

    private ServerFieldRemover() {}

    /** Whether a metadata field is written only by servers. */
    public static boolean isServerMetadata(LocatedValue field) {
        return METADATA_FIELDS.contains(field.key())
                || (field.key().equals("finalizers")
                        && field.items().stream()
                                .allMatch(f -> FINALIZERS.contains(f.value().asText())));
    }

    /** Removes all server fields from an object. */
    static void remove(ObjectNode object) {
        object.remove("status");
        ObjectNode metadata = object.withObject("/metadata");
        metadata.remove(METADATA_FIELDS);
        // these are all Kubernetes' own finalizers, because any other was refused earlier
        metadata.remove("finalizers");
        if (object.path("spec") instanceof ObjectNode spec) {
            switch (object.path("kind").asText()) {
                case "Service" -> cleanUpService(spec);
                case "PersistentVolumeClaim" -> claim(spec, metadata.path("annotations"));
                case "Job" -> cleanUpJob(spec, metadata);
                default -> {}
            }
        }
        remove(metadata, "annotations", ANNOTATIONS);
    }

    /** Removes the cluster IP, which is valid in one cluster only. {@code None} is a choice of the user and stays. */
    private static void cleanUpService(ObjectNode spec) {
        if (!spec.path("clusterIP").asText().equals("None")) {
            spec.remove(List.of("clusterIP", "clusterIPs"));
        }
    }

    private static void claim(ObjectNode spec, JsonNode annotations) {
        if (annotations.has(BOUND)) {
            spec.remove("volumeName");
        }
    }

    /** Removes a generated selector with its labels, as another API server would reject them. */
    private static void cleanUpJob(ObjectNode spec, ObjectNode metadata) {
        JsonNode selected = spec.path("selector").path("matchLabels");
        boolean isGenerated = selected.has(JOB_LABELS.get(0)) || selected.has(JOB_LABELS.get(1));
        if (isGenerated && !spec.path("manualSelector").asBoolean()) {
            spec.remove("selector");
            remove(metadata, "labels", JOB_LABELS);
            if (spec.path("template").path("metadata") instanceof ObjectNode pods) {
                remove(pods, "labels", JOB_LABELS);
            }
        }
    }

    private static void remove(ObjectNode metadata, String map, List<String> keys) {
        if (metadata.path(map) instanceof ObjectNode texts) {
            texts.remove(keys);
            if (texts.isEmpty()) {
                metadata.remove(map);
            }
        }
    }
}
