package io.qonnect.agent.reconcile.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The member cluster's API as the agent uses it. Every call is one request or a few reads, and blocks until it is
 * answered.
 */
public interface MemberClusterApi {
    /** Returns an object; empty = it does not exist. Fails if its kind is not served. */
    Optional<JsonNode> get(ObjectRef ref) throws ApiFailure;

    /**
     * Returns an object that was created earlier, in whichever version of its group is served now; empty = it does not
     * exist, or its kind is no longer served.
     */
    Optional<JsonNode> find(ObjectRef ref) throws ApiFailure;

    /**
     * Applies an object with server-side apply, under the agent's field manager.
     *
     * @param object a server-side apply body. Its uid and resourceVersion, if present, are preconditions. The uid is
     *     needed: with a resourceVersion alone, a deleted object would be created again (kubernetes/kubernetes#106745)
     * @param force whether to take over fields that others own; if not, such fields cause a failure with
     *     {@link ApiFailure#isFieldManagerConflict()}
     * @return the object as stored now
     */
    JsonNode apply(ObjectNode object, boolean force) throws ApiFailure;

    /** Returns the operations needed only to change existing objects, such as dry runs. */
    default ObjectUpdateApi changes() {
        return new NoDryRunUpdateApi(this);
    }

    /** Deletes exactly the object that was read: its uid and, unless it is null, its resourceVersion are preconditions. */
    void delete(ObjectRef ref, JsonNode read) throws ApiFailure;

    /** Deletes a workload like {@link #delete}, but the workload stays in deletion until its last pod is gone. */
    void deleteAfterPods(ObjectRef ref, JsonNode read) throws ApiFailure;

    /** Returns whether a component has any pod, including terminating ones. */
    boolean hasPods(ComponentKey component) throws ApiFailure;

    /**
     * Returns the objects of a kind; items may lack their own kind.
     *
     * @param namespace empty = all namespaces
     * @param labelSelector empty = all objects
     */
    List<JsonNode> list(String apiVersion, String kind, String namespace, String labelSelector) throws ApiFailure;

    /**
     * Passes the objects of a kind to a consumer one at a time. Like {@link #list}, but for collections that are too
     * large to hold in memory.
     */
    default void forEach(
            String apiVersion, String kind, String namespace, String labelSelector, Consumer<JsonNode> action)
            throws ApiFailure {
        list(apiVersion, kind, namespace, labelSelector).forEach(action);
    }

    /** Returns the end of the log of a pod's most recently terminated container; empty = there is no log. */
    String lastLog(ObjectRef pod) throws ApiFailure;

    /** Returns the last line that a container has written to its log; empty = there is none. */
    default String lastLine(ObjectRef pod, String container) throws ApiFailure {
        return lastLog(pod).lines().reduce("", (earlier, later) -> later);
    }

    /** Returns whether any node matches a label selector. */
    boolean hasNodes(String labelSelector) throws ApiFailure;

    /** Returns whether the cluster serves a kind now. */
    boolean serves(String apiVersion, String kind) throws ApiFailure;

    /**
     * Changes labels and annotations of exactly the object that was read, and nothing else.
     *
     * @param metadata a JSON merge patch of the metadata, in which null removes a key
     */
    void patchMetadata(ObjectRef ref, JsonNode read, ObjectNode metadata) throws ApiFailure;

    /** Returns all persistent volume claims of a namespace, with their kind set. */
    List<JsonNode> claims(String namespace) throws ApiFailure;

    /** Returns a ClusterRole; empty = it does not exist. */
    Optional<JsonNode> clusterRole(String name) throws ApiFailure;

    /** Returns the Namespace object; empty = it does not exist. */
    Optional<JsonNode> namespace(String name) throws ApiFailure;

    /** Creates a namespace with QONNECT's labels. Returns false if it already exists, whoever owns it. */
    default boolean createNamespace(String name) throws ApiFailure {
        return createNamespace(name, Json.mapper().createObjectNode());
    }

    /** Creates a namespace with further labels and annotations. */
    boolean createNamespace(String name, ObjectNode metadata) throws ApiFailure;

    /** Changes the metadata of a namespace by a JSON merge patch. */
    void patchNamespace(String name, ObjectNode metadata) throws ApiFailure;

    default boolean hasIstio() throws ApiFailure {
        return serves(ServedApi.ISTIO_API, "DestinationRule");
    }

    /** Deletes exactly the namespace that was read. */
    void deleteNamespace(JsonNode read) throws ApiFailure;

    /**
     * Returns whether a namespace contains only the objects that every namespace has. Checks every kind that the
     * cluster serves.
     */
    boolean holdsOnlyDefaults(String namespace) throws ApiFailure;

    /**
     * Writes an inventory and returns it with its new version. The old resource version is a precondition. An inventory
     * that was deleted in the meantime, alone or with its namespace, is created again.
     */
    AppInventory write(AppInventory inventory) throws ApiFailure;

    /**
     * Writes an inventory and reads objects at the same time, which is safe as reading changes nothing. An object that
     * cannot be read is left out, so that the new version of the inventory is not lost; a later read of the object
     * reports the error.
     */
    WriteResult write(AppInventory inventory, List<ObjectRef> meanwhile) throws ApiFailure;

    /** Reads objects like {@link #find}, and returns them in the same order. The requests may run concurrently. */
    default List<Optional<JsonNode>> findAll(List<ObjectRef> refs) throws ApiFailure {
        List<Optional<JsonNode>> found = new ArrayList<>();
        for (ObjectRef ref : refs) {
            found.add(find(ref));
        }
        return found;
    }

    /**
     * Applies objects that do not depend on each other, and returns them as stored, in the same order. The requests may
     * run concurrently. After a failure, any of the other objects may have been applied.
     */
    default List<JsonNode> applyAll(List<ObjectNode> objects) throws ApiFailure {
        List<JsonNode> stored = new ArrayList<>();
        for (ObjectNode object : objects) {
            stored.add(apply(object, true));
        }
        return stored;
    }

    /**
     * Result of a write.
     *
     * @param inventory the inventory with its new version
     * @param read the requested objects that could be read; empty = the object does not exist
     */
    record WriteResult(AppInventory inventory, Map<ObjectRef, Optional<JsonNode>> read) {}

    /** Deletes an inventory; its resource version is a precondition. */
    void remove(AppInventory inventory) throws ApiFailure;

    /** Returns the stored inventory, or an empty one. */
    AppInventory inventory(AppKey application) throws ApiFailure;

    /** Returns all stored inventories. */
    List<AppInventory> inventories() throws ApiFailure;
}
