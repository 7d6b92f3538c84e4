package io.qonnect.it.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.JobResult;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link MemberClusterApi}. Subclasses run these tests against the in-memory fake, a simulated API
 * server and a real API server.
 */
abstract class MemberApiContractTest {
    private static int number;

    private String namespace = "";

    abstract MemberClusterApi api();

    /** Changes an object made by {@link #config} with a merge patch, as a field manager other than the agent. */
    abstract void changeByOthers(ObjectRef ref, JsonNode mergePatch);

    @BeforeEach
    void namespaceOfItsOwn() throws ApiFailure {
        namespace = "contract-" + ++number;
        api().createNamespace(namespace);
    }

    @Test
    void getReturnsEmptyForAbsentObject() throws ApiFailure {
        assertThat(api().get(ObjectRef.of(config("absent", "1")))).isEmpty();
    }

    @Test
    void reportsUnservedKind() throws ApiFailure {
        ObjectRef ref = new ObjectRef(InMemoryMemberApi.UNSERVED, "Certificate", namespace, "web");

        assertThat(api().find(ref)).isEmpty();
        assertThatThrownBy(() -> api().get(ref))
                .isInstanceOfSatisfying(
                        ApiFailure.class,
                        f -> assertThat(f.isNotServed()).as(f.getMessage()).isTrue());
    }

    /**
     * Writing the inventory must succeed even if one of the objects to read is unreadable. Otherwise the caller would
     * not get the inventory's new version.
     */
    @Test
    void omitsUnreadableObjectsWhenWritingInventory() throws ApiFailure {
        api().inventories();
        ObjectRef ref = new ObjectRef(InMemoryMemberApi.UNSERVED, "Certificate", namespace, "web");

        MemberClusterApi.WriteResult written = api().write(inventory(), List.of(ref));

        assertThat(written.read()).isEmpty();
        assertThat(api().inventory(written.inventory().application())).isEqualTo(written.inventory());
    }

    /**
     * The agent must be able to list all claims of a namespace, because the claims that a StatefulSet creates can be
     * recognized only by their names.
     */
    @Test
    void listsClaimsOfNamespace() throws ApiFailure {
        ObjectNode claim = Json.mapper().createObjectNode();
        claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("name", "data-db-0").put("namespace", namespace);
        claim.putObject("spec").putArray("accessModes").add("ReadWriteOnce");
        claim.withObject("/spec/resources/requests").put("storage", "1Gi");
        apply(claim);

        assertThat(api().claims(namespace)).extracting(ObjectRef::of).containsExactly(ObjectRef.of(claim));
        assertThat(api().claims("absent")).isEmpty();
    }

    @Test
    void readsAppliedObjectWithUidAndVersion() throws ApiFailure {
        JsonNode read = apply(config("one", "1"));

        assertThat(read.at("/data/value").asText()).isEqualTo("1");
        assertThat(read.at("/metadata/uid").asText()).isNotEmpty();
        assertThat(read.at("/metadata/resourceVersion").asText()).isNotEmpty();
    }

    @Test
    void applyingSameObjectKeepsVersion() throws ApiFailure {
        JsonNode first = apply(config("same", "1"));

        JsonNode second = apply(at(config("same", "1"), version(first)));

        assertThat(version(second)).isEqualTo(version(first));
    }

    @Test
    void applyingChangeKeepsUid() throws ApiFailure {
        JsonNode first = apply(config("other", "1"));

        JsonNode second = apply(at(config("other", "2"), version(first)));

        assertThat(version(second)).isNotEqualTo(version(first));
        assertThat(second.at("/metadata/uid")).isEqualTo(first.at("/metadata/uid"));
        assertThat(second.at("/data/value").asText()).isEqualTo("2");
    }

    /**
     * A key that is dropped from a Secret's manifest must disappear from the cluster. An API server does not remove a
     * key just because it is missing from stringData.
     */
    @Test
    void removesDroppedTextFromSecret() throws ApiFailure {
        apply(secret("one", "two"));

        assertThat(apply(secret("one")).path("data")).hasToString("{\"one\":\"dGV4dA==\"}");
    }

    @Test
    void applyOnOlderVersionIsConflict() throws ApiFailure {
        JsonNode first = apply(config("older", "1"));
        apply(at(config("older", "2"), version(first)));

        assertConflict(() -> api().apply(at(config("older", "3"), version(first)), true));
    }

    /**
     * Applying an object with the uid of a deleted object must fail. Otherwise an agent that was paused after reading
     * the object would restart a component that now runs elsewhere.
     */
    @Test
    void doesNotRecreateDeletedObjectByUid() throws ApiFailure {
        JsonNode read = apply(config("gone", "1"));
        api().delete(ObjectRef.of(read), read);
        ObjectNode late = at(config("gone", "2"), version(read));

        assertConflict(() -> api().apply(withUid(late, read), true));
        assertThat(api().get(ObjectRef.of(read))).isEmpty();
        late.withObject("/metadata").remove("uid");
        assertThat(api().apply(late, true).at("/data/value").asText())
                .as("what its version alone does not prevent")
                .isEqualTo("2");
    }

    @Test
    void keepsOwnFieldsWhenOthersAddSome() throws ApiFailure {
        JsonNode first = apply(config("added", "1"));

        changeByOthers(ObjectRef.of(first), theirs("/metadata/labels"));

        assertThat(ObjectFingerprint.of(read("added"))).isNotEqualTo(ObjectFingerprint.of(first));
        assertThat(ObjectFingerprint.of(read("added")).fields())
                .isNotEmpty()
                .isEqualTo(ObjectFingerprint.of(first).fields());
    }

    @Test
    void losesOwnershipOfFieldsChangedByOthers() throws ApiFailure {
        JsonNode first = apply(config("taken", "1"));

        changeByOthers(ObjectRef.of(first), theirs("/data"));

        assertThat(ObjectFingerprint.of(read("taken")).fields())
                .isNotEqualTo(ObjectFingerprint.of(first).fields());
        assertThat(ObjectFingerprint.of(read("taken")).version())
                .isGreaterThan(ObjectFingerprint.of(first).version());
    }

    @Test
    void unforcedApplyNamesOwnerOfConflict() throws ApiFailure {
        JsonNode first = apply(config("theirs", "1"));
        changeByOthers(ObjectRef.of(first), theirs("/data"));

        assertThatThrownBy(() -> api().apply(config("theirs", "1"), false))
                .isInstanceOfSatisfying(ApiFailure.class, f -> {
                    assertThat(f.isFieldManagerConflict()).as(f.reason()).isTrue();
                    assertThat(f.getMessage()).contains("conflict with \"", ".data.value");
                });
        assertThat(ObjectFingerprint.of(api().apply(config("theirs", "1"), true))
                        .fields())
                .isEqualTo(ObjectFingerprint.of(first).fields());
    }

    /**
     * A change of an immutable field must be distinguishable from an invalid manifest. The agent deletes and recreates
     * a Job only in the first case; in the second case, the Job would be lost.
     */
    @Test
    void distinguishesImmutableFromInvalidJob() throws ApiFailure {
        api().apply(job("one", "Never"), true);

        assertThatThrownBy(() -> api().apply(job("two", "Never"), true))
                .isInstanceOfSatisfying(
                        ApiFailure.class,
                        f -> assertThat(f.isImmutable()).as(f.getMessage()).isTrue());
        assertThatThrownBy(() -> api().apply(job("two", "Always"), true))
                .isInstanceOfSatisfying(ApiFailure.class, f -> {
                    assertThat(f.isInvalid()).as(f.getMessage()).isTrue();
                    assertThat(f.isImmutable()).as(f.getMessage()).isFalse();
                });
    }

    @Test
    void findsNoPodsOfUnknownComponent() throws ApiFailure {
        assertThat(api().hasPods(new ComponentKey(new AppKey(namespace, "shop"), "web")))
                .isFalse();
    }

    @Test
    void findsPodsOfComponent() throws ApiFailure {
        AppKey shop = new AppKey(namespace, "shop");
        ObjectNode pod = Json.mapper().createObjectNode();
        pod.put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", "web-1").put("namespace", namespace);
        pod.withObject("/spec")
                .putArray("containers")
                .addObject()
                .put("name", "main")
                .put("image", "web:1");
        ObjectNode marked = new OwnershipLabeler("contract").mark(pod, shop.component("web"), new Stamp(7, 1));

        // Retry, because Kubernetes rejects pods until it has created the namespace's service account.
        await().atMost(Duration.ofSeconds(60))
                .ignoreException(ApiFailure.class)
                .until(() -> api().apply(marked, true), made -> true);

        assertThat(api().hasPods(shop.component("web"))).isTrue();
        assertThat(api().hasPods(shop.component("db"))).isFalse();
    }

    @Test
    void patchesOnlyTheMetadataOfAnObjectAsRead() throws ApiFailure {
        ObjectNode object = config("released", "1");
        object.withObject("/metadata/labels").put("ours", "a").put("theirs", "b");
        JsonNode read = apply(object);
        ObjectRef ref = ObjectRef.of(read);
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("labels").putNull("ours");

        api().patchMetadata(ref, read, patch);

        JsonNode now = api().get(ref).orElseThrow();
        assertThat(now.at("/metadata/labels").has("ours")).isFalse();
        assertThat(now.path("data")).isEqualTo(read.path("data"));
        assertThat(api().list("v1", "ConfigMap", namespace, "theirs=b")).hasSize(1);
        assertThatThrownBy(() -> api().patchMetadata(ref, read, patch))
                .isInstanceOfSatisfying(
                        ApiFailure.class,
                        failure -> assertThat(failure.isConflict()).isTrue());
    }

    @Test
    void deletesObjectAsRead() throws ApiFailure {
        JsonNode read = apply(config("deleted", "1"));
        ObjectRef ref = ObjectRef.of(config("deleted", "1"));

        api().delete(ref, read);

        assertThat(api().get(ref)).isEmpty();
        api().delete(ref, read);
    }

    @Test
    void deletingChangedObjectIsConflict() throws ApiFailure {
        JsonNode read = apply(config("changed", "1"));
        apply(at(config("changed", "2"), version(read)));

        assertConflict(() -> api().delete(ObjectRef.of(config("changed", "1")), read));
    }

    @Test
    void createNamespaceIsIdempotent() throws ApiFailure {
        assertThat(api().createNamespace(namespace)).isFalse();
        assertThat(api().createNamespace(namespace + "-other")).isTrue();

        assertThat(api().namespace(namespace)).isPresent();
        assertThat(api().namespace("contract-absent")).isEmpty();
    }

    @Test
    void labelsCreatedNamespace() throws ApiFailure {
        JsonNode labels = api().namespace(namespace).orElseThrow().at("/metadata/labels");

        assertThat(labels.path("app.kubernetes.io/managed-by").asText()).isEqualTo("qonnect");
        assertThat(labels.path("pod-security.kubernetes.io/enforce").asText()).isEqualTo("baseline");
    }

    @Test
    void detectsContentOfNamespace() throws ApiFailure {
        assertThat(api().holdsOnlyDefaults(namespace)).isTrue();
        JsonNode read = apply(config("something", "1"));
        assertThat(api().holdsOnlyDefaults(namespace)).isFalse();
        api().delete(ObjectRef.of(config("something", "1")), read);
        assertThat(api().holdsOnlyDefaults(namespace)).isTrue();
    }

    @Test
    void readsInventoryAsWritten() throws ApiFailure {
        AppInventory written = api().write(inventory());

        assertThat(api().inventory(written.application())).isEqualTo(written);
        assertThat(api().inventories()).contains(written);
    }

    @Test
    void creatingExistingInventoryIsConflict() throws ApiFailure {
        api().inventories();
        api().write(inventory());

        assertConflict(() -> api().write(inventory()));
    }

    @Test
    void doesNotOverwriteNewerInventory() throws ApiFailure {
        api().inventories();
        AppInventory first = api().write(inventory());
        api().write(new AppInventory(first.application(), first.resourceVersion(), false, Map.of(), null));

        assertConflict(() -> api().write(first));
    }

    @Test
    void removesOnlyLatestInventory() throws ApiFailure {
        api().inventories();
        AppInventory first = api().write(inventory());
        AppInventory next =
                api().write(new AppInventory(first.application(), first.resourceVersion(), false, Map.of(), null));

        assertConflict(() -> api().remove(first));
        api().remove(next);
        api().remove(next);

        assertThat(api().inventories()).noneMatch(i -> i.application().equals(first.application()));
    }

    @Test
    void readsObjectsWhileWritingInventory() throws ApiFailure {
        api().inventories();
        JsonNode there = apply(config("there", "1"));
        ObjectRef absent = ObjectRef.of(config("not-there", "1"));

        MemberClusterApi.WriteResult written =
                api().write(inventory(), List.of(ObjectRef.of(config("there", "1")), absent));

        assertThat(written.inventory().resourceVersion()).isNotNull();
        assertThat(written.read()).containsOnlyKeys(ObjectRef.of(config("there", "1")), absent);
        assertThat(written.read().get(absent)).isEmpty();
        assertThat(written.read().get(ObjectRef.of(config("there", "1"))))
                .hasValueSatisfying(read -> assertThat(version(read)).isEqualTo(version(there)));
    }

    @Test
    void staleInventoryIsConflictWithReads() throws ApiFailure {
        api().inventories();
        api().write(inventory());

        assertConflict(() -> api().write(inventory(), List.of(ObjectRef.of(config("there", "1")))));
    }

    @Test
    void recreatesDeletedInventory() throws ApiFailure {
        AppInventory known = api().write(inventory());
        api().createNamespace(KubeHttpClient.AGENT_NAMESPACE);
        api().deleteNamespace(api().namespace(KubeHttpClient.AGENT_NAMESPACE).orElseThrow());

        // Kubernetes deletes namespaces with a delay.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> api().inventory(known.application()).isEmpty());
        AppInventory again = await().atMost(Duration.ofSeconds(60))
                .ignoreException(ApiFailure.class)
                .until(() -> api().write(known), i -> true);

        assertThat(api().inventory(known.application())).isEqualTo(again);
        assertThat(again.components()).isEqualTo(known.components());
    }

    private AppInventory inventory() {
        AppKey application = new AppKey(namespace, "shop");
        Map<String, CreatedJob> jobs = Map.of(
                "runs", new CreatedJob(3, "a", null),
                "done", new CreatedJob(3, "b", new JobResult(true, null, null)),
                "failed", new CreatedJob(3, "c", new JobResult(false, "BackoffLimitExceeded", "it failed")));
        List<ObjectRef> objects = List.of(ObjectRef.of(config("a", "1")));
        InventoryEntry entry = new InventoryEntry(
                new Stamp(7, 1),
                3,
                Command.Action.Run,
                objects,
                null,
                jobs,
                Set.of("data-web-0"),
                List.of(),
                false,
                false,
                EntryDetails.NONE);
        return new AppInventory(application, null, true, Map.of("web", entry), null);
    }

    private JsonNode apply(ObjectNode object) throws ApiFailure {
        api().apply(object, true);
        return api().get(ObjectRef.of(object)).orElseThrow();
    }

    /** Returns a merge patch that sets the field {@code value} under the given path to "theirs". */
    private static ObjectNode theirs(String path) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.withObject(path).put("value", "theirs");
        return patch;
    }

    private JsonNode read(String name) throws ApiFailure {
        return api().get(ObjectRef.of(config(name, ""))).orElseThrow();
    }

    private ObjectNode config(String name, String value) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", name).put("namespace", namespace);
        object.putObject("data").put("value", value);
        return object;
    }

    private ObjectNode job(String image, String restartPolicy) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "batch/v1").put("kind", "Job");
        object.putObject("metadata").put("name", "job").put("namespace", namespace);
        ObjectNode pod = object.withObject("/spec/template/spec").put("restartPolicy", restartPolicy);
        pod.putArray("containers").addObject().put("name", "main").put("image", image);
        return object;
    }

    /** Returns a Secret with a text under each key, as the agent applies it. */
    private ObjectNode secret(String... keys) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "v1").put("kind", "Secret");
        object.putObject("metadata").put("name", "texts").put("namespace", namespace);
        ObjectNode texts = object.putObject("stringData");
        for (String key : keys) {
            texts.put(key, "text");
        }
        return new OwnershipLabeler("contract")
                .mark(object, new ComponentKey(new AppKey(namespace, "shop"), "web"), new Stamp(7, 1));
    }

    private static ObjectNode at(ObjectNode object, String version) {
        object.withObject("/metadata").put("resourceVersion", version);
        return object;
    }

    private static ObjectNode withUid(ObjectNode object, JsonNode read) {
        object.withObject("/metadata").set("uid", read.at("/metadata/uid"));
        return object;
    }

    private static String version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asText();
    }

    private static void assertConflict(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ApiFailure.class,
                        f -> assertThat(f.isConflict()).as(f.getMessage()).isTrue());
    }
}
