package io.qonnect.agent.reconcile.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import java.time.Instant;

/**
 * {@link ObjectUpdateApi} without dry runs: updates are simply applied, and a replaced workload is deleted together with its
 * pods.
 */
final class NoDryRunUpdateApi implements ObjectUpdateApi {
    private final MemberClusterApi api;

    NoDryRunUpdateApi(MemberClusterApi api) {
        this.api = api;
    }

    @Override
    public JsonNode dryRunApply(ObjectNode object) {
        return object;
    }

    @Override
    public void dryRunCreate(ObjectNode object) {
        // no dry run here: the real apply reports any refusal
    }

    @Override
    public void deleteWithoutPods(ObjectRef ref, JsonNode read) throws ApiFailure {
        api.delete(ref, read);
    }

    @Override
    public JsonNode changeOwners(ObjectRef ref, JsonNode read, ArrayNode managedFields) {
        return read;
    }

    @Override
    public JsonNode applyReplicas(ObjectRef ref, JsonNode read, int replicas) {
        return read;
    }

    @Override
    public JsonNode setLastScheduleTime(ObjectRef ref, JsonNode read, Instant time) {
        return read;
    }
}
