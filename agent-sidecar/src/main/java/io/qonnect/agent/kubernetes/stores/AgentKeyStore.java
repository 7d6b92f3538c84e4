package io.qonnect.agent.kubernetes.stores;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.util.Base64;

/** Keeps the agent's private key in a Secret of its cluster. The key is made at the first start, and never leaves the cluster. */
public final class AgentKeyStore {
    public static final String NAME = "qonnect-agent-key";

    private static final String COLLECTION = "/api/v1/namespaces/" + KubeHttpClient.AGENT_NAMESPACE + "/secrets";
    private static final String FIELD = "key.json";

    private final KubeHttpClient http;

    public AgentKeyStore(KubeHttpClient http) {
        this.http = http;
    }

    /**
     * Returns the stored key, and stores a new one first if there is none. Two agents that start together get the same key.
     *
     * @throws SealException if the Secret exists and does not hold a key
     */
    public SealingKey loadOrCreate() throws ApiFailure, SealException {
        try {
            return load();
        } catch (ApiFailure failure) {
            if (!failure.isNotFound()) {
                throw failure;
            }
        }
        SealingKey key = SealingKey.generate();
        try {
            http.send(
                    "POST",
                    COLLECTION,
                    secretWith(key),
                    "application/json",
                    new QueryParameter("fieldManager", AgentOwnedFields.MANAGER));
            return key;
        } catch (ApiFailure failure) {
            if (!failure.isConflict()) {
                throw failure;
            }
            return load();
        }
    }

    private SealingKey load() throws ApiFailure, SealException {
        byte[] jwk = Base64.getMimeDecoder()
                .decode(http.get(COLLECTION + "/" + NAME)
                        .path("data")
                        .path(FIELD)
                        .asText());
        return SealingKey.fromJwk(Json.tryRead(jwk, JsonNode.class).orElse(MissingNode.getInstance()));
    }

    private static ObjectNode secretWith(SealingKey key) {
        ObjectNode secret =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata")
                .put("name", NAME)
                .put("namespace", KubeHttpClient.AGENT_NAMESPACE)
                .putObject("labels")
                .put(OwnershipLabeler.MANAGED_BY, OwnershipLabeler.QONNECT);
        secret.putObject("data").put(FIELD, Base64.getEncoder().encodeToString(Json.bytes(key.toJwk())));
        return secret;
    }
}
