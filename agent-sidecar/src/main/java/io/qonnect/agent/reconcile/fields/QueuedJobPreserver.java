package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.name.Stamp;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the admission of a Job to a queue such as Kueue. A manifest with {@code suspend: true} says that somebody else
 * starts the Job, so the agent sets that field only once.
 */
final class QueuedJobPreserver {
    /** Annotation of a Job that was applied as suspended. Without it, a new version could not suspend a running Job. */
    private static final String QUEUED = "qonnect.io/queued";

    /** The fields that a queue may change when it admits a Job. */
    private static final List<JsonPointer> ADMISSION = Stream.of(
                    "/spec/parallelism",
                    "/spec/completions",
                    "/spec/template/metadata/labels",
                    "/spec/template/metadata/annotations",
                    "/spec/template/spec/nodeSelector",
                    "/spec/template/spec/affinity",
                    "/spec/template/spec/tolerations",
                    "/spec/template/spec/schedulingGates")
            .map(JsonPointer::compile)
            .toList();

    private QueuedJobPreserver() {}

    /** Gives a suspended Job to apply the live values of the fields that its queue owns. */
    static void preserve(ObjectNode desired, @Nullable JsonNode live, Stamp stamp) {
        if (!JobRunPolicy.isJob(ObjectRef.of(desired))
                || !desired.at(CronJobSuspension.SUSPEND).asBoolean()) {
            return;
        }
        JsonNode annotations = live == null ? MissingNode.getInstance() : live.at("/metadata/annotations");
        boolean repeated = annotations.path(OwnershipLabeler.STAMP).asText().equals(stamp.text());
        // a Job that an earlier release applied gets the annotation with the next command, so that adding it is no
        // drift
        if (annotations.has(QUEUED) || !repeated) {
            desired.withObject("/metadata/annotations").put(QUEUED, "true");
        }
        if (live == null) {
            return;
        }
        boolean unchanged = repeated || JobRunPolicy.hasSameManifest(live, desired);
        if (unchanged || annotations.has(QUEUED)) {
            FieldCopier.copy(desired, live, CronJobSuspension.SUSPEND);
        }
        if (unchanged) {
            ADMISSION.forEach(field -> FieldCopier.copy(desired, live, field));
        }
    }
}
