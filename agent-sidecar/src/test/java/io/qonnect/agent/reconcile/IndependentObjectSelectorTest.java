package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.record.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IndependentObjectSelectorTest {

    @Test
    void selectsOnlyMissingObjectsThatNeedNoOther() {
        JsonNode account = object("v1", "ServiceAccount", "web");
        JsonNode secret = object("v1", "Secret", "password");
        JsonNode service = object("v1", "Service", "web");
        JsonNode existing = object("v1", "ConfigMap", "existing");
        JsonNode linked = object("v1", "Service", "linked");
        List<JsonNode> all = List.of(
                account,
                object("v1", "ServiceAccount", "default"),
                secret,
                object("v1", "Secret", "token").put("type", "kubernetes.io/service-account-token"),
                existing,
                service,
                linked,
                object("serving.knative.dev/v1", "Service", "web"),
                object("apps/v1", "Deployment", "web"));
        Map<ObjectRef, Optional<JsonNode>> live = new HashMap<>();
        all.forEach(object -> live.put(ObjectRef.of(object), Optional.empty()));
        live.put(ObjectRef.of(existing), Optional.of(existing));
        live.remove(ObjectRef.of(linked));

        assertThat(IndependentObjectSelector.toCreate(all, live)).containsExactly(account, secret, service);
    }

    private static ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("namespace", "shop").put("name", name);
        return object;
    }
}
