package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.ApiPathResolver;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.kb.record.Json;
import java.time.Instant;

/** {@link ObjectUpdateApi} of a real API server. */
final class KubeUpdateApi implements ObjectUpdateApi {
    private static final String JSON = "application/json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String MERGE = "application/merge-patch+json";
    private static final QueryParameter DRY_RUN = new QueryParameter("dryRun", "All");
    private static final QueryParameter AGENT = new QueryParameter("fieldManager", AgentOwnedFields.MANAGER);
    private static final QueryParameter FORCE = new QueryParameter("force", "true");

    private final KubeHttpClient http;
    private final ApiPathResolver kinds;

    /**
     * Creates the API.
     *
     * @param http client whose timeout allows for admission webhooks
     */
    KubeUpdateApi(KubeHttpClient http, ApiPathResolver kinds) {
        this.http = http;
        this.kinds = kinds;
    }

    @Override
    public JsonNode dryRunApply(ObjectNode object) throws ApiFailure {
        return http.send("PATCH", kinds.path(ObjectRef.of(object)), object, APPLY, AGENT, FORCE, DRY_RUN);
    }

    /**
     * Checks with a dry run whether the server would create the object. A name conflict is ignored, as the server
     * reports it only after all other checks have passed.
     */
    @Override
    public void dryRunCreate(ObjectNode object) throws ApiFailure {
        String path = kinds.path(ObjectRef.of(object));
        try {
            http.send("POST", path.substring(0, path.lastIndexOf('/')), object, JSON, AGENT, DRY_RUN);
        } catch (ApiFailure failure) {
            if (!failure.isConflict()) {
                throw failure;
            }
        }
    }

    @Override
    public void deleteWithoutPods(ObjectRef ref, JsonNode read) throws ApiFailure {
        ObjectNode options = Json.mapper().createObjectNode();
        options.put("apiVersion", "v1").put("kind", "DeleteOptions").put("propagationPolicy", "Orphan");
        ObjectNode preconditions = options.putObject("preconditions");
        preconditions.set("uid", read.path("metadata").path("uid"));
        preconditions.set("resourceVersion", read.path("metadata").path("resourceVersion"));
        try {
            http.send("DELETE", kinds.path(ref), options, JSON);
        } catch (ApiFailure failure) {
            if (!failure.isNotFound()) {
                throw failure;
            }
        }
    }

    @Override
    public JsonNode changeOwners(ObjectRef ref, JsonNode read, ArrayNode managedFields) throws ApiFailure {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("metadata")
                .put(
                        "resourceVersion",
                        read.path("metadata").path("resourceVersion").asText())
                .set("managedFields", managedFields);
        return http.send("PATCH", kinds.path(ref), patch, MERGE, AGENT);
    }

    @Override
    public JsonNode applyReplicas(ObjectRef ref, JsonNode read, int replicas) throws ApiFailure {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        object.putObject("metadata")
                .put("name", ref.name())
                .put("namespace", ref.namespace())
                .put("uid", read.path("metadata").path("uid").asText())
                .put(
                        "resourceVersion",
                        read.path("metadata").path("resourceVersion").asText());
        object.putObject("spec").put("replicas", replicas);
        QueryParameter manager = new QueryParameter("fieldManager", AgentOwnedFields.MANAGER + "-replicas");
        return http.send("PATCH", kinds.path(ref), object, APPLY, manager, FORCE);
    }

    @Override
    public JsonNode setLastScheduleTime(ObjectRef ref, JsonNode read, Instant time) throws ApiFailure {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("metadata").set("resourceVersion", read.at("/metadata/resourceVersion"));
        patch.putObject("status").put("lastScheduleTime", time.toString());
        return http.send("PATCH", kinds.path(ref) + "/status", patch, MERGE, AGENT);
    }
}
