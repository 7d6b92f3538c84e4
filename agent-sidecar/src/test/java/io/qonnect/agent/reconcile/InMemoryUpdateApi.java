package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import java.time.Instant;
import java.util.Objects;

/** {@link ObjectUpdateApi} of an in-memory cluster. */
final class InMemoryUpdateApi implements ObjectUpdateApi {
    private final InMemoryMemberApi api;

    InMemoryUpdateApi(InMemoryMemberApi api) {
        this.api = api;
    }

    @Override
    public JsonNode dryRunApply(ObjectNode object) throws ApiFailure {
        return api.rehearse(object);
    }

    @Override
    public void dryRunCreate(ObjectNode object) throws ApiFailure {
        ApiFailure refusal = api.refusing.get(ObjectRef.of(object));
        if (refusal != null) {
            throw refusal;
        }
    }

    @Override
    public void deleteWithoutPods(ObjectRef ref, JsonNode read) throws ApiFailure {
        api.writes.add("leave the pods of " + ref.text());
        api.delete(ref, read);
    }

    @Override
    public JsonNode changeOwners(ObjectRef ref, JsonNode read, ArrayNode managedFields) {
        ObjectNode live = Objects.requireNonNull(api.objects.get(ref));
        live.withObject("/metadata").set("managedFields", managedFields);
        return live.deepCopy();
    }

    @Override
    public JsonNode applyReplicas(ObjectRef ref, JsonNode read, int replicas) {
        ObjectNode live = Objects.requireNonNull(api.objects.get(ref));
        live.withObject("/spec").put("replicas", replicas);
        ObjectNode entry =
                live.withObject("/metadata").withArray("managedFields").addObject();
        entry.put("manager", "qonnect-agent-replicas").put("operation", "Apply");
        entry.withObject("/fieldsV1/f:spec").putObject("f:replicas");
        api.writes.add("keep " + replicas + " replicas of " + ref.text());
        return live.deepCopy();
    }

    @Override
    public JsonNode setLastScheduleTime(ObjectRef ref, JsonNode read, Instant time) {
        ObjectNode live = Objects.requireNonNull(api.objects.get(ref));
        live.withObject("/status").put("lastScheduleTime", time.toString());
        api.writes.add("set the last run of " + ref.text() + " to " + time);
        return live.deepCopy();
    }
}
