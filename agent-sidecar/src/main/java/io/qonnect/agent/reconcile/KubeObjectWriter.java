package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.claims.VolumeClaimApplier;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.agent.reconcile.handover.ObjectAdopter;
import io.qonnect.agent.reconcile.jobs.JobApplier;
import io.qonnect.agent.reconcile.replace.ComponentUpdatePreparer;
import io.qonnect.agent.reconcile.replace.ObjectReplacer;
import io.qonnect.agent.reconcile.replace.StaleServerDefaultsRemover;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies the objects of one command, one at a time. If the API server refuses an update, the writer may recreate the
 * object, take over conflicting fields, or leave the object unchanged and report that.
 */
final class KubeObjectWriter {
    private static final String STAYS = " stays as it is and cannot be made as the command says: ";

    private final MemberClusterApi api;
    private final ObjectAdopter adoption;
    private final ComponentUpdatePreparer preparer;
    private final ObjectDeleter deleter;
    private final List<String> found;
    private final List<String> kept;

    /**
     * Creates a writer for one attempt to apply a command.
     *
     * @param found receives one message for each change by others
     * @param kept receives one message for each object that is left unchanged
     */
    KubeObjectWriter(
            MemberClusterApi api,
            ObjectAdopter adoption,
            ComponentUpdatePreparer preparer,
            ObjectDeleter deleter,
            List<String> found,
            List<String> kept) {
        this.api = api;
        this.deleter = deleter;
        this.adoption = adoption;
        this.preparer = preparer;
        this.found = found;
        this.kept = kept;
    }

    /**
     * Applies an object that this command has not applied before. If the server refuses the update but would create the
     * object, the object is deleted and recreated. A volume claim with data is not recreated: it keeps the current
     * values of its immutable fields, so that the data survives.
     */
    JsonNode applyNewStamp(JobApplier apply, ObjectNode marked, @Nullable JsonNode live) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(marked);
        try {
            return apply.apply(true);
        } catch (ApiFailure failure) {
            if (live == null || JobRunPolicy.isJob(ref) || adoption.shouldAdopt(live)) {
                throw failure;
            }
            if (VolumeClaimManager.isClaim(ref) && !VolumeClaimManager.holdsData(live) && failure.isInvalid()) {
                // the volume claim can be recreated: it never got a volume, for example because its storage class does
                // not exist
                api.changes().dryRunCreate(ObjectReplacer.asNew(marked, live));
                deleter.deleteToReplace(live, () -> api.delete(ref, live));
                throw ApiFailure.stillTerminating(ref.text());
            }
            if (VolumeClaimManager.isClaim(ref)) {
                JsonNode stored = new VolumeClaimApplier(api, marked, live).applyKeepingSpec(failure);
                kept.add(ref.text() + STAYS + failure.getMessage());
                return stored;
            }
            Optional<JsonNode> now = preparer.prepareRetry(marked, live, failure);
            marked.withObject("/metadata").remove(List.of("uid", "resourceVersion"));
            now.ifPresent(existing -> OwnershipLabeler.expect(marked, existing));
            return api.apply(marked, true);
        }
    }

    /**
     * Applies an object again for the same command, to revert changes by others. The first apply is not forced, so that
     * the server's conflict message names who changed which field. That message is added to {@link #found}.
     */
    JsonNode applySameStamp(JobApplier apply, ObjectNode marked, JsonNode live) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(marked);
        String changed;
        try {
            JsonNode stored = apply.apply(false);
            if (!content(stored).equals(content(live))
                    && OperatorManagedKinds.hasReusedImage(live) == OperatorManagedKinds.hasReusedImage(marked)) {
                found.add("something of " + ref.text() + " had been taken away");
            }
            return stored;
        } catch (ApiFailure failure) {
            if (!failure.isFieldManagerConflict() && !isContradicted(live, failure)) {
                return keepAsIs(live, ref.text() + STAYS, failure);
            }
            changed = ref.text() + " had been changed (" + failure.getMessage() + ")";
        }
        try {
            JsonNode stored = forceApply(apply, marked, live);
            found.add(changed);
            return stored;
        } catch (ApiFailure failure) {
            return keepAsIs(live, changed + " and cannot be put back: ", failure);
        }
    }

    /**
     * Returns an object without what changes when the agent only becomes a second owner of a field that others have
     * set.
     */
    private static JsonNode content(JsonNode object) {
        ObjectNode content = object.deepCopy();
        content.withObject("/metadata").remove(List.of("managedFields", "resourceVersion"));
        return content;
    }

    /**
     * Returns whether the server refuses the desired object because of fields that others added to the live object, for
     * example a different number for a port.
     */
    private boolean isContradicted(JsonNode live, ApiFailure failure) {
        return failure.isInvalid() && StaleServerDefaultsRemover.hasFieldsOfOthers(live);
    }

    private JsonNode forceApply(JobApplier apply, ObjectNode marked, JsonNode live) throws ApiFailure {
        try {
            return apply.apply(true);
        } catch (ApiFailure failure) {
            if (!isContradicted(live, failure)) {
                throw failure;
            }
            OwnershipLabeler.expect(marked, preparer.takeOverFields(marked, live));
            return api.apply(marked, true);
        }
    }

    /**
     * Leaves a previously applied object unchanged when the server refuses to accept it again, for example a volume
     * claim that was enlarged or an object that a newer policy forbids. The refusal is reported but does not make the
     * component fail. An internal server error is handled like such a refusal.
     */
    private JsonNode keepAsIs(JsonNode live, String what, ApiFailure failure) throws ApiFailure {
        if ((failure.isRetriable() && !failure.isServerError()) || !failure.isServerResponse()) {
            throw failure;
        }
        kept.add(what + failure.getMessage());
        return live;
    }
}
