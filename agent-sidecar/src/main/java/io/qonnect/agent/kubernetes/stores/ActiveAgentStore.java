package io.qonnect.agent.kubernetes.stores;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.Optional;

/**
 * Stores which agent is active for this cluster, in a ConfigMap next to the inventories. The agent that started last
 * takes over without waiting, since a restart is the usual case. An agent stops acting when the ConfigMap names another
 * agent.
 */
public final class ActiveAgentStore {
    private static final String TAKEOVER_NUMBER_KEY = "turn";
    public static final String NAME = "qonnect-agent-holder";
    private static final String JSON = "application/json";
    public static final String COLLECTION = "/api/v1/namespaces/" + KubeHttpClient.AGENT_NAMESPACE + "/configmaps";

    private final KubeHttpClient http;

    public ActiveAgentStore(KubeHttpClient http) {
        this.http = http;
    }

    /**
     * The active agent.
     *
     * @param incarnation random id of the agent's process
     * @param turn number of takeovers so far, including this agent's; {@link Long#MAX_VALUE} = an older version of the
     *     agent wrote the ConfigMap
     */
    public record ActiveAgent(String incarnation, long turn) {}

    /** Makes this agent the active one and returns the number of its takeover. */
    public long take(String incarnation, Instant since) throws ApiFailure {
        Optional<JsonNode> before = read();
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "v1").put("kind", "ConfigMap");
        ObjectNode metadata =
                object.putObject("metadata").put("name", NAME).put("namespace", KubeHttpClient.AGENT_NAMESPACE);
        metadata.putObject("labels").put(OwnershipLabeler.MANAGED_BY, OwnershipLabeler.QONNECT);
        before.ifPresent(b -> metadata.put(
                "resourceVersion", b.at("/metadata/resourceVersion").asText()));
        long turn = 1
                + before.map(b -> b.at("/data/" + TAKEOVER_NUMBER_KEY).asLong()).orElse(0L);
        object.putObject("data")
                .put("incarnation", incarnation)
                .put("since", since.toString())
                .put(TAKEOVER_NUMBER_KEY, Long.toString(turn));
        QueryParameter manager = new QueryParameter("fieldManager", AgentOwnedFields.MANAGER);
        if (before.isEmpty()) {
            http.send("POST", COLLECTION, object, JSON, manager);
        } else {
            http.send("PUT", COLLECTION + "/" + NAME, object, JSON, manager);
        }
        return turn;
    }

    /**
     * Returns whether this agent is the active one. The ConfigMap is first read from the API server's cache, which is
     * cheap. If the cached ConfigMap names another agent, a consistent read follows, since the cache may not yet show
     * the caller's own takeover.
     */
    public boolean isHeldBy(String incarnation) throws ApiFailure {
        return isHeldBy(incarnation, activeAgent(new QueryParameter("resourceVersion", "0")))
                || isHeldBy(incarnation, activeAgent());
    }

    private static boolean isHeldBy(String incarnation, Optional<ActiveAgent> activeAgent) {
        return activeAgent.filter(h -> h.incarnation().equals(incarnation)).isPresent();
    }

    /** Returns the active agent; empty = somebody deleted the ConfigMap. */
    public Optional<ActiveAgent> activeAgent(QueryParameter... query) throws ApiFailure {
        return read(query)
                .map(o -> o.path("data"))
                .map(data -> new ActiveAgent(
                        data.path("incarnation").asText(),
                        data.path(TAKEOVER_NUMBER_KEY).asLong(Long.MAX_VALUE)));
    }

    private Optional<JsonNode> read(QueryParameter... query) throws ApiFailure {
        try {
            return Optional.of(http.get(COLLECTION + "/" + NAME, query));
        } catch (ApiFailure failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }
}
