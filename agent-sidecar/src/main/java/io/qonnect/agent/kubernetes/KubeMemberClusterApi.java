package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.ApiPathResolver;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.kubernetes.stores.InventoryStore;
import io.qonnect.agent.loop.WorkerPools;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link MemberClusterApi} of a real API server. */
public final class KubeMemberClusterApi implements MemberClusterApi {

    private static final Logger LOG = LoggerFactory.getLogger(KubeMemberClusterApi.class);
    private static final String MANAGER = AgentOwnedFields.MANAGER;
    private static final int READERS = 4;
    private static final int WRITERS = 4;

    /**
     * Timeout of writes that webhooks may delay. The server waits up to 10 s for each webhook by default: first for the
     * mutating ones in sequence, then for the validating ones in parallel. Only then does it name a webhook that does
     * not answer.
     */
    private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(35);

    private static final String JSON = "application/json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String NAMESPACES = "/api/v1/namespaces/";

    private final KubeHttpClient http;
    private final KubeHttpClient writes;
    private final ApiPathResolver kinds;
    private final EmptyNamespaceCheck emptyNamespaceCheck;
    private final KubeUpdateApi updateApi;
    private final InventoryStore inventoryStore;
    private final ExecutorService readers = WorkerPools.of(READERS, "reader");
    private final ExecutorService writers = WorkerPools.withoutQueue(WRITERS, "writer");

    public KubeMemberClusterApi(KubeHttpClient http) {
        this.http = http;
        this.writes = http.withTimeout(ADMISSION_TIMEOUT);
        this.kinds = new ApiPathResolver(http);
        this.emptyNamespaceCheck = new EmptyNamespaceCheck(http, kinds);
        this.updateApi = new KubeUpdateApi(writes, kinds);
        this.inventoryStore = new InventoryStore(http, writes);
    }

    @Override
    public ObjectUpdateApi changes() {
        return updateApi;
    }

    @Override
    public Optional<JsonNode> get(ObjectRef ref) throws ApiFailure {
        try {
            return Optional.of(http.get(kinds.path(ref)));
        } catch (ApiFailure failure) {
            if (failure.isNotFound() && !failure.isNotServed()) {
                return Optional.empty();
            }
            // a 404 for a kind that was served earlier may mean that the kind has since been uninstalled
            boolean uninstalled = failure.isNotFound() && !kinds.serves(ref.apiVersion(), ref.kind());
            throw uninstalled ? kinds.missing().failure(ref.apiVersion(), ref.kind()) : failure;
        }
    }

    /** Returns the kinds that commands need and the API server lacks; null = too many to list. */
    public @Nullable List<String> missingKinds() {
        return kinds.missing().texts();
    }

    /** Checks again for missing kinds. Returns whether one of them is served now. */
    public boolean findMissingKinds() throws ApiFailure {
        return kinds.missing().find(kinds::serves);
    }

    @Override
    public Optional<JsonNode> find(ObjectRef ref) throws ApiFailure {
        try {
            return get(ref);
        } catch (ApiFailure failure) {
            if (!failure.isNotServed()) {
                throw failure;
            }
            Optional<String> elsewhere = kinds.servedPath(ref);
            return elsewhere.isEmpty() ? Optional.empty() : http.find(elsewhere.get());
        }
    }

    @Override
    public List<Optional<JsonNode>> findAll(List<ObjectRef> refs) throws ApiFailure {
        return ConcurrentRequestSender.sendAll(
                refs.stream()
                        .<ConcurrentRequestSender.Request<Optional<JsonNode>>>map(ref -> () -> find(ref))
                        .toList(),
                readers);
    }

    @Override
    public JsonNode apply(ObjectNode object, boolean force) throws ApiFailure {
        String path = kinds.path(ObjectRef.of(object));
        QueryParameter manager = new QueryParameter("fieldManager", MANAGER);
        return writes.send("PATCH", path, object, APPLY, manager, new QueryParameter("force", Boolean.toString(force)));
    }

    @Override
    public List<JsonNode> applyAll(List<ObjectNode> objects) throws ApiFailure {
        return ConcurrentRequestSender.sendAll(
                objects.stream()
                        .<ConcurrentRequestSender.Request<JsonNode>>map(object -> () -> apply(object, true))
                        .toList(),
                writers);
    }

    @Override
    public void delete(ObjectRef ref, JsonNode read) throws ApiFailure {
        delete(kinds.path(ObjectRef.of(read)), read, "Background");
    }

    @Override
    public void deleteAfterPods(ObjectRef ref, JsonNode read) throws ApiFailure {
        delete(kinds.path(ObjectRef.of(read)), read, "Foreground");
    }

    private void delete(String path, JsonNode read, String propagation) throws ApiFailure {
        ObjectNode preconditions = Json.mapper().createObjectNode();
        preconditions.set("uid", read.path("metadata").path("uid"));
        preconditions.set("resourceVersion", read.path("metadata").path("resourceVersion"));
        writes.deleteIf(path, preconditions, propagation);
    }

    @Override
    public boolean hasPods(ComponentKey component) throws ApiFailure {
        AppKey application = component.application();
        String labels = OwnershipLabeler.selector(component);
        return !http.get(
                        NAMESPACES + application.namespace() + "/pods",
                        new QueryParameter("labelSelector", labels),
                        new QueryParameter("limit", "1"))
                .path("items")
                .isEmpty();
    }

    @Override
    public List<JsonNode> list(String apiVersion, String kind, String namespace, String labelSelector)
            throws ApiFailure {
        List<JsonNode> items = new ArrayList<>();
        forEach(apiVersion, kind, namespace, labelSelector, items::add);
        return items;
    }

    @Override
    public void forEach(
            String apiVersion, String kind, String namespace, String labelSelector, Consumer<JsonNode> action)
            throws ApiFailure {
        String all = kinds.collection(apiVersion, kind);
        int plural = all.lastIndexOf('/');
        String path = (namespace.isEmpty()
                        ? all
                        : all.substring(0, plural) + "/namespaces/" + namespace + all.substring(plural))
                + "?labelSelector=" + URLEncoder.encode(labelSelector, StandardCharsets.UTF_8);
        String next = "";
        do {
            next = http.page(path, next, action).path("continue").asText();
        } while (!next.isEmpty());
    }

    @Override
    public String lastLog(ObjectRef pod) throws ApiFailure {
        String path = kinds.path(pod) + "/log?tailLines=500&limitBytes=262144";
        try {
            return http.text(path + "&previous=true");
        } catch (ApiFailure failure) {
            if (!failure.isServerResponse() || failure.lacksPermission()) {
                throw failure;
            }
            // there is no previous log if the container has not been restarted yet, so read the current log
            return http.text(path);
        }
    }

    @Override
    public String lastLine(ObjectRef pod, String container) throws ApiFailure {
        return http.text(kinds.path(pod) + "/log?tailLines=1&limitBytes=4096&container=" + container);
    }

    @Override
    public boolean hasNodes(String labelSelector) throws ApiFailure {
        return !http.get(
                        "/api/v1/nodes",
                        new QueryParameter("labelSelector", labelSelector),
                        new QueryParameter("limit", "1"))
                .path("items")
                .isEmpty();
    }

    @Override
    public boolean serves(String apiVersion, String kind) throws ApiFailure {
        return kinds.serves(apiVersion, kind);
    }

    @Override
    public void patchMetadata(ObjectRef ref, JsonNode read, ObjectNode metadata) throws ApiFailure {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.set("metadata", metadata.deepCopy().set("resourceVersion", read.at("/metadata/resourceVersion")));
        // patch in the API version in which the object was read, as the version in the reference may no longer be
        // served
        ObjectRef served = new ObjectRef(
                read.path("apiVersion").asText(ref.apiVersion()), ref.kind(), ref.namespace(), ref.name());
        http.send("PATCH", kinds.path(served), patch, "application/merge-patch+json");
    }

    /** Returns the volume claims of a namespace with their kind set, which the items of a list response lack. */
    @Override
    public List<JsonNode> claims(String namespace) throws ApiFailure {
        List<JsonNode> claims = new ArrayList<>();
        for (JsonNode item :
                http.get(NAMESPACES + namespace + "/persistentvolumeclaims").path("items")) {
            ObjectNode claim = item.deepCopy();
            claims.add(claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim"));
        }
        return claims;
    }

    @Override
    public Optional<JsonNode> clusterRole(String name) throws ApiFailure {
        return http.find("/apis/rbac.authorization.k8s.io/v1/clusterroles/" + name);
    }

    @Override
    public Optional<JsonNode> namespace(String name) throws ApiFailure {
        return http.find(NAMESPACES + name);
    }

    @Override
    public void patchNamespace(String name, ObjectNode metadata) throws ApiFailure {
        http.send(
                "PATCH",
                NAMESPACES + name,
                Json.mapper().createObjectNode().set("metadata", metadata),
                "application/merge-patch+json");
    }

    @Override
    public boolean createNamespace(String name, ObjectNode metadata) throws ApiFailure {
        ObjectNode namespace = Json.mapper().createObjectNode();
        namespace.put("apiVersion", "v1").put("kind", "Namespace");
        namespace.set("metadata", metadata.deepCopy().put("name", name));
        ObjectNode labels = namespace.withObject("/metadata/labels");
        OwnershipLabeler.NAMESPACE_LABELS.forEach(labels::put);
        try {
            writes.send("POST", "/api/v1/namespaces", namespace, JSON, new QueryParameter("fieldManager", MANAGER));
            return true;
        } catch (ApiFailure failure) {
            if (!failure.isConflict()) {
                throw failure;
            }
            return false;
        }
    }

    @Override
    public void deleteNamespace(JsonNode read) throws ApiFailure {
        delete(NAMESPACES + read.path("metadata").path("name").asText(), read, "Background");
    }

    @Override
    public boolean holdsOnlyDefaults(String namespace) throws ApiFailure {
        return emptyNamespaceCheck.hasOnlyPlatformObjects(namespace);
    }

    /**
     * Writes an inventory. If somebody deleted the inventory's ConfigMap or its namespace, they are created again, so
     * that the inventory is not lost.
     */
    @Override
    public AppInventory write(AppInventory inventory) throws ApiFailure {
        try {
            return inventoryStore.write(inventory);
        } catch (ApiFailure failure) {
            if (!failure.isNotFound()) {
                throw failure;
            }
            createNamespace(KubeHttpClient.AGENT_NAMESPACE);
            return inventoryStore.write(inventory.withVersion(null));
        }
    }

    @Override
    public WriteResult write(AppInventory inventory, List<ObjectRef> meanwhile) throws ApiFailure {
        Map<ObjectRef, Optional<JsonNode>> read = new ConcurrentHashMap<>();
        CompletableFuture<?>[] reads = meanwhile.stream()
                .map(ref -> CompletableFuture.runAsync(() -> prefetch(ref, read), readers))
                .toArray(CompletableFuture[]::new);
        AppInventory written = write(inventory);
        CompletableFuture.allOf(reads).join();
        return new WriteResult(written, read);
    }

    private void prefetch(ObjectRef ref, Map<ObjectRef, Optional<JsonNode>> read) {
        try {
            read.put(ref, get(ref));
        } catch (ApiFailure failure) {
            LOG.debug("an object could not be read in advance object={} why={}", ref.text(), failure.getMessage());
        }
    }

    @Override
    public void remove(AppInventory inventory) throws ApiFailure {
        inventoryStore.remove(inventory);
    }

    @Override
    public AppInventory inventory(AppKey application) throws ApiFailure {
        return inventoryStore.read(application);
    }

    @Override
    public List<AppInventory> inventories() throws ApiFailure {
        if (namespace(KubeHttpClient.AGENT_NAMESPACE).isEmpty()) {
            createNamespace(KubeHttpClient.AGENT_NAMESPACE);
        }
        return inventoryStore.list();
    }
}
