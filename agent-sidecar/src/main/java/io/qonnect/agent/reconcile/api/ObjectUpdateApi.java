package io.qonnect.agent.reconcile.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import java.time.Instant;

/**
 * Operations of the member cluster's API that are needed only when a newer version of the application changes existing
 * objects. Every call is one request.
 */
public interface ObjectUpdateApi {
    /**
     * Returns the result that {@link MemberClusterApi#apply} with force would have. Nothing is stored.
     *
     * @param object a server-side apply body, as for {@code apply}
     */
    JsonNode dryRunApply(ObjectNode object) throws ApiFailure;

    /**
     * Checks whether the server would create the object if none of this name existed, and fails if not. Nothing is
     * stored.
     *
     * @param object a server-side apply body, without preconditions
     */
    void dryRunCreate(ObjectNode object) throws ApiFailure;

    /** Deletes exactly the workload that was read, and leaves its pods running. */
    void deleteWithoutPods(ObjectRef ref, JsonNode read) throws ApiFailure;

    /**
     * Changes the owners of an object's fields, and nothing else.
     *
     * @param read the object as read; its version is a precondition
     * @param managedFields the new owners
     * @return the object as stored now
     */
    JsonNode changeOwners(ObjectRef ref, JsonNode read, ArrayNode managedFields) throws ApiFailure;

    /**
     * Applies the replica count of a workload under a field manager other than the agent's. The count is then preserved
     * when the agent stops applying it, as the Kubernetes documentation of server-side apply describes under
     * "Transferring ownership".
     *
     * @return the workload as stored now
     */
    JsonNode applyReplicas(ObjectRef ref, JsonNode read, int replicas) throws ApiFailure;

    /**
     * Sets {@code status.lastScheduleTime} of a CronJob.
     *
     * @param read the CronJob as read; its version is a precondition
     * @return the CronJob as stored now
     */
    JsonNode setLastScheduleTime(ObjectRef ref, JsonNode read, Instant time) throws ApiFailure;
}
