package io.qonnect.agent.reconcile.claims;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.record.Json;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies as much of a volume claim as possible when the cluster refuses a change to it: shrinking it, enlarging it in
 * a storage class without volume expansion, or changing its class. The claim and its data are kept.
 */
public final class VolumeClaimApplier {
    private static final String RESOURCES = "resources";

    private final MemberClusterApi api;
    private final ObjectNode marked;
    private final JsonNode live;

    public VolumeClaimApplier(MemberClusterApi api, ObjectNode marked, JsonNode live) {
        this.api = api;
        this.marked = marked;
        this.live = live;
    }

    /** Applies the volume claim with its current spec and, if the cluster accepts it, with the desired size. */
    public JsonNode applyKeepingSpec(ApiFailure refused) throws ApiFailure {
        if (!isRefusedChange(refused)) {
            throw refused;
        }
        ObjectNode desired = marked.path("spec").deepCopy();
        ObjectNode kept = currentSpec(desired);
        marked.set("spec", kept);
        JsonNode size = desired.remove(RESOURCES);
        boolean others = !desired.equals(kept.deepCopy().without(RESOURCES));
        if (others && size != null && !size.equals(kept.path(RESOURCES))) {
            try {
                ObjectNode resized = marked.deepCopy();
                resized.withObject("/spec").set(RESOURCES, size);
                return api.apply(resized, true);
            } catch (ApiFailure retryFailure) {
                if (!isRefusedChange(retryFailure)) {
                    throw retryFailure;
                }
            }
        }
        return api.apply(marked, true);
    }

    /**
     * Returns whether the server refused the change itself. The status is 403 if the storage class cannot expand
     * volumes or a quota is exceeded.
     */
    private static boolean isRefusedChange(ApiFailure refused) {
        return refused.isInvalid() || refused.isForbidden();
    }

    /** Returns the live values of all fields that this manifest or an earlier one sets. */
    private ObjectNode currentSpec(JsonNode desired) {
        Set<String> fields = new TreeSet<>();
        desired.fieldNames().forEachRemaining(fields::add);
        AgentOwnedFields.tree(live)
                .path("f:spec")
                .fieldNames()
                .forEachRemaining(field -> fields.add(field.replaceFirst("^f:", "")));
        ObjectNode spec = Json.mapper().createObjectNode();
        for (String field : fields) {
            if (live.path("spec").has(field)) {
                spec.set(field, live.path("spec").get(field));
            }
        }
        return spec;
    }
}
