package io.qonnect.agent.kubernetes.stores;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryCodec;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Keeps each {@link AppInventory} in a ConfigMap in the agent's namespace. The caller creates that namespace. */
public final class InventoryStore {
    private static final String COLLECTION = "/api/v1/namespaces/" + KubeHttpClient.AGENT_NAMESPACE + "/configmaps";
    private static final String INVENTORIES =
            COLLECTION + "?labelSelector=" + InventoryCodec.LABEL.replace("/", "%2F") + "%3Dtrue";

    private final KubeHttpClient http;
    private final KubeHttpClient deletions;

    /**
     * Creates the store.
     *
     * @param deletions client for deletions, whose timeout allows for webhooks
     */
    public InventoryStore(KubeHttpClient http, KubeHttpClient deletions) {
        this.http = http;
        this.deletions = deletions;
    }

    /** Creates or replaces an inventory, and returns it with its new resource version. */
    public AppInventory write(AppInventory inventory) throws ApiFailure {
        ObjectNode object = InventoryCodec.encode(
                inventory,
                KubeHttpClient.AGENT_NAMESPACE,
                Map.of(OwnershipLabeler.MANAGED_BY, OwnershipLabeler.QONNECT));
        boolean first = inventory.resourceVersion() == null;
        String path = COLLECTION + (first ? "" : "/" + InventoryCodec.name(inventory.application()));
        JsonNode written = http.send(
                first ? "POST" : "PUT",
                path,
                object,
                "application/json",
                new QueryParameter("fieldManager", AgentOwnedFields.MANAGER));
        return inventory.withVersion(
                written.path("metadata").path("resourceVersion").asText());
    }

    public void remove(AppInventory inventory) throws ApiFailure {
        deletions.deleteIf(
                COLLECTION + "/" + InventoryCodec.name(inventory.application()),
                Json.mapper().createObjectNode().put("resourceVersion", inventory.resourceVersion()),
                "Background");
    }

    /** Returns the stored inventory, or an empty one. */
    public AppInventory read(AppKey application) throws ApiFailure {
        return http.find(COLLECTION + "/" + InventoryCodec.name(application))
                .flatMap(InventoryCodec::decode)
                .orElseGet(() -> AppInventory.none(application));
    }

    public List<AppInventory> list() throws ApiFailure {
        List<AppInventory> all = new ArrayList<>();
        String next = "";
        do {
            next = http.page(
                            INVENTORIES,
                            next,
                            item -> InventoryCodec.decode(item).ifPresent(all::add))
                    .path("continue")
                    .asText();
        } while (!next.isEmpty());
        return all;
    }
}
