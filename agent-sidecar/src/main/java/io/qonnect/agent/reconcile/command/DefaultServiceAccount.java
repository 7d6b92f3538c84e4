package io.qonnect.agent.reconcile.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.record.Json;

/**
 * The ServiceAccount that Kubernetes creates in every namespace, which pods of all components use unless they name
 * another one. A component may list this ServiceAccount, for example to add {@code imagePullSecrets}. The agent then
 * changes the ServiceAccount and later reverts the change, but never deletes the ServiceAccount.
 */
public final class DefaultServiceAccount {
    private DefaultServiceAccount() {}

    public static boolean is(ObjectRef ref) {
        return ref.apiVersion().equals("v1")
                && ref.kind().equals("ServiceAccount")
                && ref.name().equals("default");
    }

    /** Returns the object to apply so that the agent owns no field of the ServiceAccount any more. */
    public static ObjectNode withoutAgentFields(JsonNode live) {
        ObjectNode bare = Json.mapper().createObjectNode();
        bare.put("apiVersion", "v1").put("kind", "ServiceAccount");
        JsonNode metadata = live.path("metadata");
        bare.withObject("/metadata")
                .put("name", metadata.path("name").asText())
                .put("namespace", metadata.path("namespace").asText());
        OwnershipLabeler.expect(bare, live);
        return bare;
    }
}
