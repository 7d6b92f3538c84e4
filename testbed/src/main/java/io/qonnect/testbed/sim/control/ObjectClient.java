package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.api.RequestTarget;
import io.qonnect.testbed.sim.api.WriteOperations;
import io.qonnect.testbed.sim.api.WriteOptions;
import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.Store;
import io.qonnect.testbed.sim.store.StoredObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads and writes objects on behalf of a controller. */
final class ObjectClient {
    private static final String REVISION_HASH = "controller-revision-hash";

    private final WriteOperations writes;
    private final WriteOptions options;

    /**
     * Creates a client for one controller.
     *
     * @param manager field manager name of the controller
     */
    ObjectClient(WriteOperations writes, String manager) {
        this.writes = writes;
        this.options = WriteOptions.of(manager);
    }

    Store store() {
        return writes.store();
    }

    @Nullable
    StoredObject get(Kind kind, String namespace, String name) {
        return store().get(kind, namespace, name);
    }

    /** Returns an object that is not being deleted; null when there is none. */
    @Nullable
    StoredObject getUnlessDeleting(Kind kind, String namespace, String name) {
        StoredObject found = get(kind, namespace, name);
        return found == null || found.deleting() ? null : found;
    }

    /** Returns the objects of one kind that an owner controls. */
    List<StoredObject> controlledBy(StoredObject owner, Kind kind) {
        return store().dependents(owner).stream()
                .filter(s -> s.kind().equals(kind) && isControlledBy(s.object(), owner.uid()))
                .toList();
    }

    /** Makes a workload the owner of orphans that match its selector, such as pods left by an orphaning deletion. */
    void adopt(StoredObject owner, Kind kind, Predicate<StoredObject> ofItsKind) {
        JsonNode wanted = owner.object().at("/spec/selector/matchLabels");
        for (StoredObject orphan : store().all(kind, owner.namespace())) {
            JsonNode labels = orphan.metadata().path("labels");
            if (orphan.metadata().path("ownerReferences").isEmpty()
                    && !orphan.deleting()
                    && !wanted.isEmpty()
                    && wanted.properties().stream()
                            .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
                    && ofItsKind.test(orphan)) {
                edit(orphan, object -> object.withObject("/metadata").set("ownerReferences", owners(owner)));
            }
        }
    }

    private static JsonNode owners(StoredObject owner) {
        return controlled(owner, owner.name(), null).at("/metadata/ownerReferences");
    }

    private static boolean isControlledBy(JsonNode object, String uid) {
        for (JsonNode reference : object.path("metadata").path("ownerReferences")) {
            if (reference.path("controller").asBoolean()
                    && reference.path("uid").asText().equals(uid)) {
                return true;
            }
        }
        return false;
    }

    StoredObject create(Kind kind, ObjectNode object) {
        String namespace = object.path("metadata").path("namespace").asText();
        return writes.create(new RequestTarget(kind, namespace, "", ""), object, options);
    }

    void edit(StoredObject target, Consumer<ObjectNode> mutation) {
        change(target, "", mutation);
    }

    void editStatus(StoredObject target, Consumer<ObjectNode> mutation) {
        change(target, "status", object -> {
            mutation.accept(object.withObject("/status"));
        });
    }

    private void change(StoredObject target, String part, Consumer<ObjectNode> mutation) {
        writes.edit(
                new RequestTarget(target.kind(), target.namespace(), target.name(), part),
                copy -> {
                    mutation.accept(copy);
                    return copy;
                },
                options);
    }

    /**
     * Updates an object through its status subresource. The editing function receives the whole object, not only the
     * status.
     */
    void editWithStatus(StoredObject target, Consumer<ObjectNode> mutation) {
        change(target, "status", mutation);
    }

    /** Removes the finalizers of a namespace, so that it can be deleted. */
    void clearFinalizers(StoredObject namespace) {
        change(namespace, "finalize", n -> n.withObject("/spec").putArray("finalizers"));
    }

    void delete(StoredObject stored) {
        delete(stored, false);
    }

    /**
     * Deletes an object.
     *
     * @param foreground whether its dependents are deleted first
     */
    void delete(StoredObject stored, boolean foreground) {
        ObjectNode body = Json.mapper().createObjectNode();
        body.putObject("preconditions").put("uid", stored.uid());
        if (foreground) {
            body.put("propagationPolicy", "Foreground");
        }
        writes.delete(new RequestTarget(stored.kind(), stored.namespace(), stored.name(), ""), body, options);
    }

    /** Deletes a stopped pod without a grace period, as a kubelet does. */
    void deleteNow(StoredObject stored) {
        ObjectNode body = Json.mapper().createObjectNode();
        body.putObject("preconditions").put("uid", stored.uid());
        body.put("gracePeriodSeconds", 0);
        writes.delete(new RequestTarget(stored.kind(), stored.namespace(), stored.name(), ""), body, options);
    }

    /** Returns a new object controlled by an owner. */
    static ObjectNode controlled(StoredObject owner, String name, @Nullable JsonNode template) {
        ObjectNode object = Json.mapper().createObjectNode();
        ObjectNode metadata = object.putObject("metadata");
        if (name.endsWith("-")) {
            metadata.put("generateName", name);
        } else {
            metadata.put("name", name);
        }
        metadata.put("namespace", owner.namespace());
        if (template != null) {
            JsonNode own = template.path("metadata");
            for (String field : new String[] {"labels", "annotations"}) {
                if (own.has(field)) {
                    metadata.set(field, own.get(field).deepCopy());
                }
            }
            object.set("spec", template.path("spec").deepCopy());
        }
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", owner.kind().apiVersion())
                .put("kind", owner.kind().name())
                .put("name", owner.name())
                .put("uid", owner.uid())
                .put("controller", true)
                .put("blockOwnerDeletion", true);
        return object;
    }

    /** Sets the revision hash label on a pod of a StatefulSet or DaemonSet, and returns the pod. */
    static ObjectNode revised(ObjectNode pod, String revision) {
        pod.withObject("/metadata").withObject("/labels").put(REVISION_HASH, revision);
        return pod;
    }

    static String revision(StoredObject pod) {
        return pod.metadata().path("labels").path(REVISION_HASH).asText();
    }

    static boolean isActive(StoredObject pod) {
        return !pod.deleting() && !isFinished(pod);
    }

    static boolean isFinished(StoredObject pod) {
        String phase = pod.object().path("status").path("phase").asText();
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    static boolean isReady(StoredObject pod) {
        return !pod.deleting()
                && condition(pod.object(), "Ready").path("status").asText().equals("True");
    }

    /** Whether a pod has been ready for the given time. */
    static boolean isAvailable(StoredObject pod, long seconds) {
        if (!isReady(pod)) {
            return false;
        }
        String since =
                condition(pod.object(), "Ready").path("lastTransitionTime").asText();
        return seconds <= 0 || !Instant.parse(since).plusSeconds(seconds).isAfter(Instant.now());
    }

    static JsonNode condition(JsonNode object, String type) {
        for (JsonNode condition : object.path("status").path("conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return condition;
            }
        }
        return com.fasterxml.jackson.databind.node.MissingNode.getInstance();
    }

    /** Sets a status condition. The condition's transition time is updated only when the condition's status changes. */
    static void condition(ObjectNode status, String type, boolean holds, String reason, String message) {
        ObjectNode condition = null;
        for (JsonNode one : status.withArray("conditions")) {
            if (one.path("type").asText().equals(type)) {
                condition = (ObjectNode) one;
            }
        }
        String value = holds ? "True" : "False";
        if (condition == null) {
            condition = status.withArray("conditions").addObject().put("type", type);
        }
        if (!condition.path("status").asText().equals(value)) {
            condition.put("lastTransitionTime", now());
        }
        condition.put("status", value).put("reason", reason).put("message", message);
    }

    static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Sets a number, or removes the field when the number is 0, as a real API server does ({@code omitempty}). */
    static void count(ObjectNode status, String field, long value) {
        if (value == 0) {
            status.remove(field);
        } else {
            status.put(field, value);
        }
    }

    static int number(StoredObject stored, String pointer) {
        return stored.object().at(pointer).asInt();
    }

    /** Returns the namespaced kinds of a cluster. */
    static List<Kind> namespaced(KindRegistry kinds) {
        return kinds.all().stream().filter(Kind::namespaced).toList();
    }
}
