package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds finalizers that block the deletion of an object. */
final class BlockingFinalizerDetector {
    /** Finalizers that the cluster itself removes once the dependents of the object are gone. */
    private static final Set<String> KUBERNETES_FINALIZERS =
            Set.of("foregroundDeletion", "orphan", "kubernetes.io/pvc-protection");

    private BlockingFinalizerDetector() {}

    /** Returns the issue that finalizers block the deletion; null = they do not. */
    static @Nullable HealthIssue blockingIssue(JsonNode object, ObjectRef ref) {
        List<String> names = new ArrayList<>();
        for (JsonNode finalizer : object.path("metadata").path("finalizers")) {
            if (!KUBERNETES_FINALIZERS.contains(finalizer.asText())) {
                names.add(finalizer.asText());
            }
        }
        return names.isEmpty() || !object.path("metadata").has("deletionTimestamp")
                ? null
                : HealthIssue.temporary(
                        "Terminating",
                        ref.text() + " is being deleted, and stays until somebody removes its finalizer "
                                + String.join(", ", names));
    }
}
