package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.namespace.ApplicationNamespaceManager;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A member cluster in memory with the versions, preconditions and namespaces of a real API server. Records every write.
 */
public final class InMemoryMemberApi implements MemberClusterApi {
    /** API version that the cluster does not serve. */
    public static final String UNSERVED = "unserved.example/v1";

    /** Compares references without their version, as an object is the same in every version of its group. */
    private static final Comparator<ObjectRef> IN_ANY_VERSION = Comparator.comparing(ObjectRef::group)
            .thenComparing(ObjectRef::kind)
            .thenComparing(ObjectRef::namespace)
            .thenComparing(ObjectRef::name);

    private static final String EDITOR = "kubectl-patch";

    public final Map<ObjectRef, ObjectNode> objects = new TreeMap<>(IN_ANY_VERSION);
    public final Map<AppKey, AppInventory> inventories = new TreeMap<>();
    public final TreeSet<String> namespaces = new TreeSet<>();
    int namespaceReads;
    /** Namespaces that the agent created. */
    final TreeSet<String> labelled = new TreeSet<>();
    /** Namespaces whose pod security label was changed to privileged. */
    final TreeSet<String> privileged = new TreeSet<>();
    /** Namespaces that somebody else created, and in which applications are allowed. */
    public final TreeSet<String> allowed = new TreeSet<>();
    /** Namespaces that are being deleted. */
    final TreeSet<String> ending = new TreeSet<>();

    /** Objects that others changed, with the message of the resulting conflict. */
    private final Map<ObjectRef, String> others = new TreeMap<>(IN_ANY_VERSION);

    private final ServerDefaults additions = new ServerDefaults();

    public final List<String> writes = new ArrayList<>();

    /** Components that have pods. */
    public final Set<ComponentKey> pods = new TreeSet<>();

    /** Workloads whose pods are slow to stop. */
    public final Set<ObjectRef> working = new TreeSet<>();

    /** Kinds that the agent may not delete. */
    public final TreeSet<String> kept = new TreeSet<>();

    /** Kinds that the agent may not list. */
    public final TreeSet<String> unreadable = new TreeSet<>();

    /** Kinds that the cluster no longer serves. */
    public final TreeSet<String> removed = new TreeSet<>();

    /** Whether the storage classes support volume expansion. */
    boolean classesGrow = true;

    /** Objects that the server refuses, with its answer. */
    final Map<ObjectRef, ApiFailure> refusing = new TreeMap<>(IN_ANY_VERSION);

    /** Number of dry runs. */
    int rehearsals;

    /** Number of object reads. */
    private int reads;

    /** Number of the write that is to fail, counted from now and starting at 1; 0 = no write fails. */
    public int failWrite;

    /** Action that runs right after the next apply, to simulate a concurrent change by somebody else. */
    public Runnable afterApply = () -> {};

    /** Runs before a namespace is deleted. */
    public Runnable beforeNamespaceDeletion = () -> {};

    /** Whether an API of the cluster does not answer, so that namespaces cannot be listed completely. */
    private boolean blind;

    private int looks;
    private int dieAfter;
    private int throwAt;
    private long version;
    private @Nullable ApiFailure refusal;
    private int granted;
    private int refused;

    /** Refuses every write with this response from now on; null = stop refusing. */
    public void refuse(@Nullable ApiFailure answer) {
        refuseAfter(0, answer);
    }

    /** Refuses to apply one object from now on. */
    public void refuseObject(ObjectRef ref, ApiFailure answer) {
        refusing.put(ref, answer);
    }

    /** Allows this number of further writes, then refuses every write with this response. */
    public void refuseAfter(int writes, @Nullable ApiFailure answer) {
        refusal = answer;
        granted = writes;
        refused = 0;
    }

    /** Returns all writes so far, in order. Clear the list to start again. */
    public List<String> writes() {
        return writes;
    }

    /** Returns the number of object reads. */
    public int reads() {
        return reads;
    }

    /** Sets whether listing the content of a namespace fails. */
    public void blind(boolean now) {
        blind = now;
    }

    /** Returns how often the content of a namespace was requested. */
    public int looks() {
        return looks;
    }

    /** Simulates the deletion of an object that a finalizer blocks. */
    public void holdDeleted(ObjectRef ref) {
        Objects.requireNonNull(objects.get(ref))
                .withObject("/metadata")
                .put("deletionTimestamp", "2026-01-01T00:00:00Z")
                .put("resourceVersion", Long.toString(++version));
    }

    /** Returns the number of refused writes since the last call of {@code refuse}. */
    public int refused() {
        return refused;
    }

    /** Fails the n-th write from now, counted from 1. */
    public void failWrite(int n) {
        failWrite = n;
    }

    /** Lets the n-th write from now, counted from 1, throw an unexpected exception. */
    public void throwAt(int n) {
        throwAt = n;
    }

    /**
     * Lets the agent crash right after the n-th write from now, counted from 1. The write succeeds, but its answer is
     * lost.
     */
    public void dieAfter(int n) {
        dieAfter = n;
    }

    /** Thrown when the agent crashes. */
    public static final class Died extends Error {
        private static final long serialVersionUID = 1;
    }

    /** Called after each successful write. */
    private void done() {
        if (dieAfter > 0 && --dieAfter == 0) {
            throw new Died();
        }
    }

    private void write(String what) throws ApiFailure {
        if (refusal != null && --granted < 0) {
            refused++;
            throw refusal;
        }
        if (throwAt > 0 && --throwAt == 0) {
            throw new IllegalStateException("a fault of the agent");
        }
        if (failWrite > 0 && --failWrite == 0) {
            throw new ApiFailure(ApiFailure.NO_ANSWER, "NoAnswer", "the API server did not answer");
        }
        writes.add(what);
    }

    @Override
    public Optional<JsonNode> get(ObjectRef ref) throws ApiFailure {
        if (ref.apiVersion().equals(UNSERVED) || removed.contains(ref.kind())) {
            throw new ApiFailure(422, ApiFailure.NOT_SERVED, "the cluster does not serve " + ref.kind());
        }
        return find(ref);
    }

    @Override
    public Optional<JsonNode> find(ObjectRef ref) {
        reads++;
        return Optional.ofNullable(objects.get(ref)).map(ObjectNode::deepCopy);
    }

    @Override
    public ObjectUpdateApi changes() {
        return new InMemoryUpdateApi(this);
    }

    @Override
    public JsonNode apply(ObjectNode object, boolean force) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(object);
        ObjectNode live = objects.get(ref);
        if (!isAsExpected(live, object.path("metadata"))) {
            throw new ApiFailure(409, "Conflict", ref.text() + " has changed");
        }
        String other = others.get(ref);
        if (other != null && !force) {
            throw new ApiFailure(409, ApiFailure.OTHERS_FIELDS, "Apply failed with 1 conflict: " + other);
        }
        check(object, live);
        ObjectNode next = object.deepCopy();
        next.withObject("/metadata").remove(List.of("resourceVersion", "uid"));
        next.withObject("/metadata").set("managedFields", managed(next));
        keepOthers(next, live);
        keepEdits(next, live);
        additions.addTo(next, live);
        ObjectNode before = live == null ? null : live.deepCopy();
        if (live != null && before != null) {
            before.withObject("/metadata").remove(List.of("resourceVersion", "uid"));
            if (before.equals(next)) {
                return live.deepCopy();
            }
        }
        write("apply " + ref.text());
        next.withObject("/metadata")
                .put("resourceVersion", Long.toString(++version))
                .put(
                        "uid",
                        live == null
                                ? "uid-" + version
                                : live.at("/metadata/uid").asText());
        objects.remove(ref);
        objects.put(ref, next);
        others.remove(ref);
        done();
        ObjectNode answer = next.deepCopy();
        Runnable then = afterApply;
        afterApply = () -> {};
        then.run();
        return answer;
    }

    /** Returns the result that an apply would have. Nothing is stored. */
    JsonNode rehearse(ObjectNode object) throws ApiFailure {
        rehearsals++;
        check(object, objects.get(ObjectRef.of(object)));
        ObjectNode then = object.deepCopy();
        then.withObject("/metadata").set("managedFields", managed(then));
        return then;
    }

    private void check(ObjectNode object, @Nullable ObjectNode live) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(object);
        if (ref.kind().equals("Job")
                && object.at("/spec/template/spec/restartPolicy").asText().equals("Always")) {
            throw new ApiFailure(422, "Invalid", "spec.template.spec.restartPolicy: Unsupported value");
        }
        if (live != null
                && ref.kind().equals("Job")
                && !live.at("/spec/template").equals(object.at("/spec/template"))) {
            throw new ApiFailure(422, ApiFailure.IMMUTABLE, "spec.template: field is immutable");
        }
        if (live != null && ref.kind().equals("PersistentVolumeClaim")) {
            checkSize(
                    gibibytes(object) - gibibytes(live),
                    live.at("/spec/volumeName").isTextual());
        }
        for (String field : List.of("selector", "volumeClaimTemplates")) {
            if (live != null
                    && !live.path("spec").path(field).equals(object.path("spec").path(field))
                    && ref.group().equals("apps")) {
                throw new ApiFailure(422, ApiFailure.IMMUTABLE, "spec." + field + ": field is immutable");
            }
        }
        if (live != null
                && live.path("immutable").asBoolean()
                && !live.path("data").equals(object.path("data"))) {
            throw new ApiFailure(422, "Invalid", "data: Forbidden: field is immutable when `immutable` is set");
        }
        if (live != null
                && ref.kind().endsWith("Snapshot")
                && !live.at("/spec/source").equals(object.at("/spec/source"))) {
            throw new ApiFailure(422, ApiFailure.IMMUTABLE, "spec.source: field is immutable");
        }
        if (ref.kind().equals("RoleBinding")) {
            String role = object.at("/roleRef/name").asText();
            if (!objects.containsKey(new ObjectRef(ref.apiVersion(), "Role", ref.namespace(), role))) {
                throw new ApiFailure(404, "NotFound", "roles.rbac.authorization.k8s.io \"" + role + "\" not found");
            }
        }
        ApiFailure refusal = refusing.get(ref);
        if (refusal != null) {
            throw refusal;
        }
    }

    /**
     * Copies the fields that other managers own from the live object, because the agent's apply does not contain them.
     */
    private static void keepOthers(ObjectNode next, @Nullable ObjectNode live) {
        if (live != null && live.at("/spec/volumeName").isTextual()) {
            next.withObject("/spec").set("volumeName", live.at("/spec/volumeName"));
        }
        for (JsonNode entry : live == null ? MissingNode.getInstance() : live.at("/metadata/managedFields")) {
            if (!AgentOwnedFields.isManagedByAgent(entry)) {
                next.withObject("/metadata").withArray("managedFields").add(entry);
                if (live != null
                        && !entry.path("manager").asText().equals(EDITOR)
                        && entry.at("/fieldsV1/f:spec").has("f:replicas")) {
                    next.withObject("/spec").set("replicas", live.at("/spec/replicas"));
                }
            }
        }
    }

    /** Keeps the status, and the fields that {@link #edit} has set and the apply does not have. */
    private static void keepEdits(ObjectNode next, @Nullable ObjectNode live) {
        if (live == null) {
            return;
        }
        if (live.has("status")) {
            next.set("status", live.get("status"));
        }
        for (JsonNode entry : live.at("/metadata/managedFields")) {
            if (entry.path("manager").asText().equals(EDITOR)) {
                keepFields(next, live, entry.path("fieldsV1"));
            }
        }
    }

    private static void keepFields(ObjectNode next, JsonNode live, JsonNode fields) {
        fields.properties().forEach(field -> {
            String name = field.getKey().substring("f:".length());
            if (!field.getValue().isEmpty()) {
                keepFields(next.withObjectProperty(name), live.path(name), field.getValue());
            } else if (live.has(name)) {
                next.putIfAbsent(name, live.get(name));
            }
        });
    }

    /** Changes an object as {@code kubectl patch} does: the patch's fields pass from the agent to another manager. */
    public void edit(ObjectRef ref, ObjectNode mergePatch) {
        ObjectNode live = Objects.requireNonNull(objects.get(ref));
        merge(live, mergePatch);
        live.withObject("/metadata").put("resourceVersion", Long.toString(++version));
        ObjectNode fields = fields(mergePatch.deepCopy().without("status"));
        if (!fields.isEmpty()) {
            disown(AgentOwnedFields.tree(live), fields);
            live.withObject("/metadata")
                    .withArray("managedFields")
                    .addObject()
                    .put("manager", EDITOR)
                    .put("operation", "Update")
                    .set("fieldsV1", fields);
        }
    }

    private static void disown(JsonNode owned, JsonNode fields) {
        if (owned instanceof ObjectNode own) {
            fields.properties().forEach(field -> {
                if (field.getValue().isEmpty()) {
                    own.remove(field.getKey());
                } else {
                    disown(own.path(field.getKey()), field.getValue());
                }
            });
        }
    }

    /**
     * Returns whether the live object meets the preconditions. As on a real server, the resource version is not
     * compared if the object is missing.
     */
    private static boolean isAsExpected(@Nullable ObjectNode live, JsonNode expected) {
        JsonNode there = live == null ? MissingNode.getInstance() : live.path("metadata");
        return (!expected.has("uid") || there.path("uid").equals(expected.path("uid")))
                && (live == null
                        || !expected.has("resourceVersion")
                        || there.path("resourceVersion").equals(expected.path("resourceVersion")));
    }

    private void checkSize(int larger, boolean bound) throws ApiFailure {
        if (larger != 0 && !bound) {
            throw new ApiFailure(
                    422,
                    "Invalid",
                    "spec: Forbidden: spec is immutable after creation except resources.requests and"
                            + " volumeAttributesClassName for bound claims");
        }
        if (larger < 0) {
            throw new ApiFailure(422, "Invalid", "field can not be less than status.capacity");
        }
        if (larger > 0 && !classesGrow) {
            throw new ApiFailure(
                    403,
                    "Forbidden",
                    "persistentvolumeclaims \"disk\" is forbidden: only dynamically provisioned pvc can be resized and"
                            + " the storageclass that provisions the pvc must support resize");
        }
    }

    private static int gibibytes(JsonNode claim) {
        return Integer.parseInt(
                claim.at("/spec/resources/requests/storage").asText().replace("Gi", ""));
    }

    /** Returns {@code managedFields} in which the agent owns everything that was applied. */
    private static JsonNode managed(ObjectNode applied) {
        ObjectNode entry = Json.mapper().createObjectNode();
        entry.put("manager", AgentOwnedFields.MANAGER).put("operation", "Apply");
        ObjectNode all = applied.deepCopy();
        all.remove(List.of("apiVersion", "kind"));
        all.withObject("/metadata").remove(List.of("name", "namespace"));
        entry.set("fieldsV1", fields(all));
        return Json.mapper().createArrayNode().add(entry);
    }

    private static ObjectNode fields(JsonNode object) {
        ObjectNode fields = Json.mapper().createObjectNode();
        object.properties().forEach(field -> fields.set("f:" + field.getKey(), fields(field.getValue())));
        return fields;
    }

    /**
     * Simulates a change by another field manager. If the patch contains {@code data} or {@code spec}, that manager
     * takes over the ownership of the fields.
     *
     * @return the object as a watch reports it
     */
    public JsonNode changedByOthers(ObjectRef ref, String who, JsonNode mergePatch) {
        ObjectNode live = Objects.requireNonNull(objects.get(ref));
        merge(live, mergePatch);
        live.withObject("/metadata").put("resourceVersion", Long.toString(++version));
        if (mergePatch.has("data") || mergePatch.has("spec")) {
            ((ObjectNode) live.at("/metadata/managedFields/0")).putObject("fieldsV1");
            others.put(ref, "conflict with \"" + who + "\": .data.value");
        }
        return live.deepCopy();
    }

    private static void merge(ObjectNode into, JsonNode patch) {
        patch.properties().forEach(field -> {
            if (field.getValue().isObject()) {
                merge(into.withObjectProperty(field.getKey()), field.getValue());
            } else if (field.getValue().isNull()) {
                into.remove(field.getKey());
            } else {
                into.set(field.getKey(), field.getValue());
            }
        });
    }

    /** Simulates a deletion by somebody else and returns the resource version of the deletion. */
    public long deletedByOthers(ObjectRef ref) {
        objects.remove(ref);
        others.remove(ref);
        return ++version;
    }

    @Override
    public void delete(ObjectRef ref, JsonNode read) throws ApiFailure {
        ObjectNode live = objects.get(ref);
        if (live == null) {
            return;
        }
        JsonNode version = read.at("/metadata/resourceVersion");
        if ((!version.isNull() && !live.at("/metadata/resourceVersion").equals(version))
                || !live.at("/metadata/uid").equals(read.at("/metadata/uid"))) {
            throw new ApiFailure(409, "Conflict", ref.text() + " has changed");
        }
        if (kept.contains(ref.kind())) {
            throw new ApiFailure(403, "Forbidden", "cannot delete " + ref.text());
        }
        write("delete " + ref.text());
        objects.remove(ref);
        done();
    }

    @Override
    public void deleteAfterPods(ObjectRef ref, JsonNode read) throws ApiFailure {
        if (working.contains(ref)) {
            write("delete after its pods " + ref.text());
            holdDeleted(ref);
        } else {
            delete(ref, read);
        }
    }

    @Override
    public boolean hasPods(ComponentKey component) {
        return pods.contains(component)
                || objects.entrySet().stream()
                        .anyMatch(e -> e.getKey().kind().equals("Pod")
                                && OwnershipLabeler.ownerOf(e.getValue()).equals(OwnershipLabeler.owner(component)));
    }

    private final Map<String, ObjectNode> namespaceMetadata = new TreeMap<>();

    /** API versions that the cluster does not serve. */
    public final Set<String> unservedVersions = new TreeSet<>(Set.of(UNSERVED));

    @Override
    public boolean serves(String apiVersion, String kind) {
        return !unservedVersions.contains(apiVersion) && !removed.contains(kind);
    }

    @Override
    public List<JsonNode> list(String apiVersion, String kind, String namespace, String labelSelector)
            throws ApiFailure {
        if (unreadable.contains(kind)) {
            throw new ApiFailure(403, "Forbidden", "the agent cannot list resource " + kind);
        }
        return objects.entrySet().stream()
                .filter(e -> e.getKey().kind().equals(kind)
                        && (namespace.isEmpty() || e.getKey().namespace().equals(namespace)))
                .<JsonNode>map(e -> e.getValue().deepCopy())
                .filter(object -> labelSelector.isEmpty()
                        || Arrays.stream(labelSelector.split(",", -1))
                                .map(term -> term.split("=", -1))
                                .allMatch(term -> object.at("/metadata/labels")
                                        .path(term[0])
                                        .asText()
                                        .equals(term[1])))
                .toList();
    }

    /** The architecture of all nodes. */
    public String architecture = "amd64";

    /** The log of every pod that has ended. */
    public String log = "";

    @Override
    public boolean hasNodes(String labelSelector) {
        return !labelSelector.equals("kubernetes.io/arch!=" + architecture);
    }

    @Override
    public String lastLog(ObjectRef pod) {
        return log;
    }

    @Override
    public void patchMetadata(ObjectRef ref, JsonNode read, ObjectNode metadata) throws ApiFailure {
        ObjectNode live = objects.get(ref);
        if (!isAsExpected(live, read.path("metadata")) || live == null) {
            throw new ApiFailure(409, "Conflict", ref.text() + " has changed");
        }
        write("patch " + ref.text());
        merge(live.withObject("/metadata").put("resourceVersion", Long.toString(++version)), metadata);
        done();
    }

    @Override
    public List<JsonNode> claims(String namespace) {
        return objects.entrySet().stream()
                .filter(e -> e.getKey().kind().equals("PersistentVolumeClaim")
                        && e.getKey().namespace().equals(namespace))
                .<JsonNode>map(e -> e.getValue().deepCopy())
                .toList();
    }

    /** Creates an object that does not come from the agent. */
    public void make(ObjectNode object) {
        ObjectNode made = object.deepCopy();
        made.withObject("/metadata")
                .put("resourceVersion", Long.toString(++version))
                .put("uid", "uid-" + version);
        objects.put(ObjectRef.of(made), made);
    }

    @Override
    public Optional<JsonNode> clusterRole(String name) {
        return find(new ObjectRef("rbac.authorization.k8s.io/v1", "ClusterRole", "", name));
    }

    @Override
    public Optional<JsonNode> namespace(String name) {
        namespaceReads++;
        ObjectNode namespace = Json.mapper().createObjectNode();
        ObjectNode metadata = namespace.putObject("metadata").put("name", name).put("uid", "uid-of-" + name);
        if (ending.contains(name)) {
            metadata.put("deletionTimestamp", "2026-01-01T00:00:00Z");
        }
        if (allowed.contains(name)) {
            metadata.putObject("labels")
                    .put(ApplicationNamespaceManager.APPLICATIONS, ApplicationNamespaceManager.ALLOWED);
        }
        if (labelled.contains(name)) {
            OwnershipLabeler.NAMESPACE_LABELS.forEach(metadata.withObject("/labels")::put);
        }
        if (privileged.contains(name)) {
            metadata.withObject("/labels").put("pod-security.kubernetes.io/enforce", "privileged");
        }
        Optional.ofNullable(namespaceMetadata.get(name)).ifPresent(more -> merge(metadata, more));
        return namespaces.contains(name) ? Optional.of(namespace) : Optional.empty();
    }

    @Override
    public void patchNamespace(String name, ObjectNode metadata) throws ApiFailure {
        write("patch Namespace " + name);
        merge(namespaceMetadata.computeIfAbsent(name, none -> Json.mapper().createObjectNode()), metadata);
        done();
    }

    @Override
    public boolean createNamespace(String name, ObjectNode metadata) throws ApiFailure {
        if (namespaces.contains(name)) {
            return false;
        }
        write("create Namespace " + name);
        namespaceMetadata.put(name, metadata.deepCopy());
        namespaces.add(name);
        labelled.add(name);
        done();
        return true;
    }

    @Override
    public void deleteNamespace(JsonNode read) throws ApiFailure {
        beforeNamespaceDeletion.run();
        String name = read.path("metadata").path("name").asText();
        write("delete Namespace " + name);
        namespaces.remove(name);
        labelled.remove(name);
        if (name.equals(KubeHttpClient.AGENT_NAMESPACE)) {
            inventories.clear();
        }
        done();
    }

    @Override
    public boolean holdsOnlyDefaults(String namespace) throws ApiFailure {
        looks++;
        if (blind) {
            throw new ApiFailure(503, "ServiceUnavailable", "the server is currently unable to handle the request");
        }
        return objects.keySet().stream().noneMatch(ref -> ref.namespace().equals(namespace));
    }

    @Override
    public AppInventory write(AppInventory inventory) throws ApiFailure {
        AppInventory stored = inventories.get(inventory.application());
        if (stored != null && !Objects.equals(stored.resourceVersion(), inventory.resourceVersion())) {
            throw new ApiFailure(409, "Conflict", "the inventory has changed");
        }
        write("inventory " + inventory.application());
        AppInventory next = inventory.withVersion(Long.toString(++version));
        inventories.put(inventory.application(), next);
        done();
        return next;
    }

    @Override
    public WriteResult write(AppInventory inventory, List<ObjectRef> meanwhile) throws ApiFailure {
        Map<ObjectRef, Optional<JsonNode>> read = new TreeMap<>();
        for (ObjectRef ref : meanwhile) {
            if (!ref.apiVersion().equals(UNSERVED) && !removed.contains(ref.kind())) {
                read.put(ref, get(ref));
            }
        }
        return new WriteResult(write(inventory), read);
    }

    @Override
    public void remove(AppInventory inventory) throws ApiFailure {
        AppInventory stored = inventories.get(inventory.application());
        if (stored != null && !Objects.equals(stored.resourceVersion(), inventory.resourceVersion())) {
            throw new ApiFailure(409, "Conflict", "the inventory has changed");
        }
        write("remove inventory " + inventory.application());
        inventories.remove(inventory.application());
        done();
    }

    @Override
    public AppInventory inventory(AppKey application) {
        return inventories.getOrDefault(application, AppInventory.none(application));
    }

    @Override
    public List<AppInventory> inventories() {
        return List.copyOf(inventories.values());
    }
}
