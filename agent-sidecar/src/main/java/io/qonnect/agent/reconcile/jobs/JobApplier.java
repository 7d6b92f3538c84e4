package io.qonnect.agent.reconcile.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Applies an object, with special rules for a Job whose immutable pod template would change.
 *
 * <p>If the user changed the Job, the old Job is deleted and the next attempt creates the new one. An invalid new Job
 * leaves the old one in place.
 *
 * <p>If only QONNECT changed the template, for example with a new address of a dependency, the Job keeps its template
 * and pods. The other fields are still applied.
 */
public final class JobApplier {
    private static final String TEMPLATE = "/spec/template";

    private final MemberClusterApi api;
    private final ObjectDeleter deleter;
    private final ObjectNode marked;
    private final @Nullable JsonNode live;
    private final boolean alreadyRan;

    /**
     * Creates the applier for one object.
     *
     * @param marked the object to apply, with QONNECT's labels and annotation
     * @param live the live object; null = there is none
     * @param alreadyRan whether the object is a Job that no version of the application has changed since it was created
     */
    public JobApplier(
            MemberClusterApi api,
            ObjectDeleter deleter,
            ObjectNode marked,
            @Nullable JsonNode live,
            boolean alreadyRan) {
        this.api = api;
        this.deleter = deleter;
        this.marked = marked;
        this.live = live;
        this.alreadyRan = alreadyRan;
    }

    public JsonNode apply(boolean force) throws ApiFailure {
        try {
            return api.apply(marked, force);
        } catch (ApiFailure refused) {
            ObjectRef ref = ObjectRef.of(marked);
            if (live == null
                    || !refused.isInvalid()
                    || !JobRunPolicy.isJob(ref)
                    || live.at(TEMPLATE).equals(marked.at(TEMPLATE))) {
                throw refused;
            }
            if (!alreadyRan) {
                if (!refused.isImmutable()) {
                    // keep the running Job: its replacement would be refused as well
                    throw refused;
                }
                JsonNode old = live;
                // the new Job must not start while old pods still work
                deleter.deleteToReplace(old, () -> api.deleteAfterPods(ref, old));
                throw ApiFailure.stillTerminating(ref.text());
            }
            marked.withObject("/spec").set("template", live.at(TEMPLATE));
            return api.apply(marked, force);
        }
    }
}
