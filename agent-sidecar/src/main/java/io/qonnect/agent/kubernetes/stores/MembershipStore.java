package io.qonnect.agent.kubernetes.stores;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.join.JoinFailed;
import io.qonnect.agent.join.MembershipStorage;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.invite.Membership;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Keeps the settings that an agent got for its invitation in a Secret of its cluster. */
public final class MembershipStore implements MembershipStorage {
    public static final String NAME = "qonnect-agent-membership";

    private static final String PATH = "/api/v1/namespaces/" + KubeHttpClient.AGENT_NAMESPACE + "/secrets/" + NAME;
    private static final String FIELD = "membership.json";

    /** The chart passes this field to the watchdog, which may read no Secret itself. */
    private static final String PROFILE_FIELD = "profile";

    private final KubeHttpClient http;
    private final MemberClusterApi api;

    public MembershipStore(KubeHttpClient http, MemberClusterApi api) {
        this.http = http;
        this.api = api;
    }

    @Override
    public SealingKey key() throws ApiFailure, JoinFailed {
        if (api.namespace(KubeHttpClient.AGENT_NAMESPACE).isEmpty()) {
            api.createNamespace(KubeHttpClient.AGENT_NAMESPACE);
        }
        try {
            return new AgentKeyStore(http).loadOrCreate();
        } catch (SealException damaged) {
            throw damaged(AgentKeyStore.NAME);
        }
    }

    @Override
    public Optional<Membership> load() throws ApiFailure, JoinFailed {
        Optional<JsonNode> secret = http.find(PATH);
        if (secret.isEmpty()) {
            return Optional.empty();
        }
        byte[] json = Base64.getMimeDecoder()
                .decode(secret.get().path("data").path(FIELD).asText());
        return Optional.of(Json.tryRead(json, Membership.class).orElseThrow(() -> damaged(NAME)));
    }

    private static JoinFailed damaged(String secret) {
        return new JoinFailed("The Secret " + KubeHttpClient.AGENT_NAMESPACE + "/" + secret
                + " is not as the agent wrote it. Delete it, and start the agent with a new invitation.");
    }

    @Override
    public void save(Membership membership) throws ApiFailure {
        ObjectNode secret =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata")
                .put("name", NAME)
                .put("namespace", KubeHttpClient.AGENT_NAMESPACE)
                .putObject("labels")
                .put(OwnershipLabeler.MANAGED_BY, OwnershipLabeler.QONNECT);
        secret.putObject("data")
                .put(FIELD, Base64.getEncoder().encodeToString(Json.bytes(membership)))
                .put(
                        PROFILE_FIELD,
                        Base64.getEncoder().encodeToString(membership.profile().getBytes(StandardCharsets.UTF_8)));
        http.send(
                "PATCH",
                PATH,
                secret,
                "application/apply-patch+yaml",
                new QueryParameter("fieldManager", AgentOwnedFields.MANAGER),
                new QueryParameter("force", "true"));
    }
}
