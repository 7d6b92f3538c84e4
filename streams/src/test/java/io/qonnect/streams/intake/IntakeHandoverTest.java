package io.qonnect.streams.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.ObjectTransfers;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how Intake hands objects over between applications, and what it does with versions of an earlier release. */
class IntakeHandoverTest {
    private static final ChangeHeaders ANYBODY = ChangeHeaders.by("ann");
    private static final ChangeHeaders HUB = ChangeHeaders.by("hub/main").ownedBy("hub/main");

    private static final String CLAIM =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}";
    private static final String SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}";
    private static final String MOUNT = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],";

    private final List<IncomingRecord> inbox = new ArrayList<>();
    private final Map<String, byte[]> store = new TreeMap<>();
    private final Map<String, Wish> wishes = new TreeMap<>();
    private IntakeCore core = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);

    @Test
    void refusalNamesAdoptAndAdvisesNoDeletion() {
        publish("old", "", ANYBODY, component("web", CLAIM));
        assertThat(publish("new", "", ANYBODY, component("web", CLAIM)))
                .startsWith("OBJECT_OWNED")
                .contains("adopt")
                .doesNotContain("delete");
    }

    @Test
    void renameOrphansTheGiverInTheSameGeneration() {
        publish("old", "", ANYBODY, component("web", CLAIM, workload("web", MOUNT)));
        assertThat(adopt("new", component("shop", CLAIM, workload("web", MOUNT))))
                .isEqualTo("accepted");

        assertThat(wish("old"))
                .extracting(Wish::generation, Wish::deleted, Wish::orphan)
                .containsExactly(1L, true, true);
        assertThat(wish("old").transfersOrNone().to())
                .isEqualTo(Map.of("Deployment/web", "new", "PersistentVolumeClaim/data", "new"));
        assertThat(wish("new").transfersOrNone().from())
                .isEqualTo(Map.of("Deployment/web", "old", "PersistentVolumeClaim/data", "old"));
    }

    @Test
    void splitLeavesTheRestWithItsOwnRequestsAndItsCalls() {
        publish(
                "old",
                "",
                ANYBODY,
                "{name: front, connectivity: [{target: back}], manifests: [" + workload("front", "") + ", "
                        + workload("helper", "") + "]}",
                component("back", service("back"), workload("back", "")));
        adopt("new", component("back", service("back"), workload("back", ""), workload("helper", "")));

        ComponentSpec front = wish("old").wanted().orElseThrow().components().get(0);
        assertThat(wish("old").wanted().orElseThrow().components()).hasSize(1);
        assertThat(front.request().cpuMillis()).isEqualTo(100);
        assertThat(front.connectivity()).isEmpty();
        assertThat(front.foreignServices()).containsExactly(new CrossAppServiceRef(new AppKey("shop", "new"), "back"));
    }

    @Test
    void onlyTheComponentThatAdoptsTakes() {
        publish("old", "", ANYBODY, component("web", CLAIM, SETTINGS));
        assertThat(publish(
                        "new",
                        "",
                        ANYBODY,
                        "{name: a, adopt: true, manifests: [" + CLAIM + "]}",
                        component("b", SETTINGS)))
                .contains("ConfigMap shop/settings")
                .doesNotContain("shop/data");
        assertThat(wish("old").generation()).isZero();
    }

    @Test
    void claimsOfATemplateGoWithTheirStatefulSet() {
        String set = workload("db", "")
                .replace("Deployment", "StatefulSet")
                .replace(
                        "spec: {selector",
                        "spec: {serviceName: db, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}], selector");
        publish("old", "", ANYBODY, component("db", set), component("rest", SETTINGS));
        adopt("new", component("db", set));
        send("shop/old", null, ANYBODY);
        assertThat(wish("old").transfersOrNone().to())
                .containsOnlyKeys("StatefulSet/db", "PersistentVolumeClaim/data-db-*");
    }

    @ParameterizedTest
    @ValueSource(strings = {MOUNT, "volumes: [{name: s, configMap: {name: settings}}],"})
    void takesNothingThatRemainingPodsUse(String volumes) {
        publish("old", "", ANYBODY, component("data", CLAIM, SETTINGS), component("web", workload("web", volumes)));
        assertThat(adopt("new", component("data", CLAIM, SETTINGS)))
                .startsWith("OBJECT_OWNED")
                .contains("web still uses it");
    }

    @Test
    void applicationsThatAllAdoptDoNotTakeTurns() {
        String web = component("web", CLAIM);
        List.of("a", "b", "c").forEach(name -> adopt(name, web));
        assertThat(adopt("a", web)).contains("--take-over");
        assertThat(adopt("b", web)).contains("--take-over");
        assertThat(adopt("c", web)).isEqualTo("unchanged");

        assertThat(publish("a", "adopt: true,", ANYBODY.takingOver(true), web)).isEqualTo("accepted");
        assertThat(wish("a").transfers())
                .isEqualTo(new ObjectTransfers(Map.of("PersistentVolumeClaim/data", "c"), Map.of()));
    }

    @Test
    void restoreTakesNothing() {
        publish("new", "", ANYBODY, component("web", CLAIM));
        assertThat(publish("old", "adopt: true,", ANYBODY.restoringTo(List.of()), component("web", CLAIM)))
                .startsWith("OBJECT_OWNED");
    }

    @Test
    void transfersLastWhileTheTakerListsTheObject() {
        publish("old", "", ANYBODY, component("web", CLAIM, SETTINGS, service("web")));
        adopt("new", component("web", CLAIM, SETTINGS));
        adopt("new", component("web", CLAIM));
        publish("old", "", ANYBODY, component("web", service("other")));
        send("shop/new", null, ANYBODY);

        assertThat(wish("old").transfersOrNone().to()).containsOnlyKeys("PersistentVolumeClaim/data");
        assertThat(wish("new").transfersOrNone().from()).containsOnlyKeys("PersistentVolumeClaim/data");
        send("shop/old", null, ANYBODY);
        assertThat(wish("old").transfers()).isNull();
    }

    @Test
    void ownedGiverGivesOnlyWhenItsOwnerOffersOrSomebodyTakesOver() {
        publish("old", "", HUB, component("web", CLAIM, SETTINGS, service("web")));
        ChangeHeaders.Offers offers = new ChangeHeaders.Offers(List.of("old"), List.of());
        assertThat(adopt("new", component("web", CLAIM))).contains("hub/main", "--take-over");
        assertThat(publish("new", "adopt: true,", HUB, component("web", CLAIM))).startsWith("OBJECT_OWNED");
        assertThat(publish("new", "", ANYBODY.ownedBy("hub/other").withOffers(offers), component("web", CLAIM)))
                .startsWith("OBJECT_OWNED");

        assertThat(publish("new", "", HUB.withOffers(offers), component("web", CLAIM)))
                .isEqualTo("accepted");
        assertThat(publish("third", "adopt: true,", ANYBODY.takingOver(true), component("web", SETTINGS)))
                .isEqualTo("accepted");
        assertThat(wish("old").owner()).isEqualTo("hub/main");
    }

    @Test
    void renameNeedsNoSecondQuota() {
        tenant("quota: {components: 1, cpu: 100m}");
        publish("old", "", HUB, component("web", CLAIM, workload("old", "")));
        List<String> old = List.of("old");
        assertThat(publish(
                        "new",
                        "",
                        HUB.withOffers(new ChangeHeaders.Offers(old, List.of())),
                        component("web", CLAIM, workload("new", ""))))
                .startsWith("TENANT_QUOTA");
        assertThat(publish(
                        "new", "adopt: true,", ANYBODY.takingOver(true), component("web", CLAIM, workload("old", ""))))
                .isEqualTo("accepted");
    }

    @Test
    void remainsOfAGiverThatIsBeingDeletedNeedNoQuota() {
        tenant("quota: {components: 1, cpu: 100m}");
        publish("old", "", HUB, component("web", CLAIM, workload("old", "")));
        assertThat(publish(
                        "new",
                        "",
                        HUB.withOffers(new ChangeHeaders.Offers(List.of("old"), List.of("old"))),
                        component("web", CLAIM, workload("new", ""))))
                .isEqualTo("accepted");
    }

    @Test
    void quotaCountsAnAutoscalerOfAnotherComponent() {
        tenant("quota: {cpu: 200m}");
        String autoscaler =
                "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: deployment, name: web}}}";
        assertThat(publish("web", "", ANYBODY, component("web", workload("web", "")), component("policy", autoscaler)))
                .startsWith("TENANT_QUOTA")
                .contains("300m");
    }

    /** A crash may keep any prefix of the writes of a record. */
    @Test
    void handOverEndsTheSameAfterACrashAtAnyWrite() throws UnreadableRecordException {
        publish("one", "", ANYBODY, component("web", CLAIM));
        publish("two", "", ANYBODY, component("web", SETTINGS, service("web")));
        Map<String, byte[]> before = Map.copyOf(store);
        IncomingRecord taker =
                record("shop/new", document("new", "adopt: true,", component("web", CLAIM, SETTINGS)), ANYBODY);
        List<StreamEffect> effects = core.spec(taker);
        run(effects);
        Map<String, Wish> expected = Map.copyOf(wishes);

        for (int written = 0; written <= effects.size(); written++) {
            store.clear();
            store.putAll(before);
            run(effects.subList(0, written));
            restart();
            inbox.forEach(record -> run(core.spec(record)));
            assertThat(Json.text(wishes)).as("after %d writes", written).isEqualTo(Json.text(new TreeMap<>(expected)));
        }
    }

    @Test
    void earlierVersionChangesOnlyWhenItIsPublishedAgainAndUseMatters() throws UnreadableRecordException {
        String mounting = component("web", workload("web", MOUNT));
        publish("mounts", "", ANYBODY, mounting);
        publish("plain", "", ANYBODY, component("web", SETTINGS));
        store.replaceAll((key, value) -> new String(value, StandardCharsets.UTF_8)
                .replace(",\"followsUse\":true", "")
                .getBytes(StandardCharsets.UTF_8));
        restart();
        inbox.forEach(record -> run(core.spec(record)));
        assertThat(wish("mounts").wanted().orElseThrow().followsUse()).isFalse();

        assertThat(publish("plain", "", ANYBODY, component("web", SETTINGS))).isEqualTo("unchanged");
        assertThat(publish("mounts", "", ANYBODY, mounting)).isEqualTo("accepted");
        assertThat(publish("mounts", "", ANYBODY, mounting)).isEqualTo("unchanged");
    }

    @Test
    void namingTheTenantsClustersOneselfIsAChangeWithTheSameHash() {
        tenant("clusters: [a, b]");
        publish("web", "", ANYBODY, component("web", SETTINGS));
        String hash = wish("web").hash();
        assertThat(publish(
                        "web",
                        "placement: {clusterAffinity: {clusterNames: [a, b]}},",
                        ANYBODY,
                        component("web", SETTINGS)))
                .isEqualTo("accepted");
        assertThat(wish("web").hash()).isEqualTo(hash);
    }

    @Test
    void releaseKeepsAVersionThatTheTenantWouldRefuseNow() {
        publish("web", "placement: {clusterAffinity: {clusterNames: [a]}},", HUB, component("web", SETTINGS));
        tenant("clusters: [b]");
        String release = new String(OwnerRelease.record(), StandardCharsets.UTF_8);
        Wish owned = wish("web");
        assertThat(send("shop/web", release, ANYBODY.ownedBy("hub/other"))).isEqualTo("unchanged");
        assertThat(send("shop/web", release, HUB)).isEqualTo("accepted");
        assertThat(wish("web").spec()).isEqualTo(owned.spec());
        assertThat(OwnerRelease.isReleased(wish("web"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"***", "*** (before)"})
    void maskIsRefusedUnlessItIsTheValueAlready(String mask) {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {word: '" + mask + "'}}";
        assertThat(publish("web", "", ANYBODY, component("web", secret))).startsWith("MASKED_SECRET");
        assertThat(publish("web", "", ANYBODY.restoringTo(List.of()), component("web", secret)))
                .isEqualTo("accepted");
        assertThat(publish("web", "", ANYBODY, component("web", secret, SETTINGS)))
                .isEqualTo("accepted");
    }

    private static String workload(String name, String pod) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}}, spec: {POD containers: [{name: main, image: web, resources: {requests: {cpu: 100m}}}]}}}}"
                .replace("NAME", name)
                .replace("POD", pod);
    }

    private static String service(String name) {
        return "{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}"
                .replace("NAME", name);
    }

    private static String component(String name, String... manifests) {
        return "{name: " + name + ", manifests: [" + String.join(", ", manifests) + "]}";
    }

    private static String document(String name, String fields, String... components) {
        return "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: " + name
                + ", namespace: shop}, spec: {" + fields + " components: [" + String.join(", ", components) + "]}}";
    }

    private Wish wish(String name) {
        return Objects.requireNonNull(wishes.get("shop/" + name));
    }

    private void tenant(String limits) {
        assertThat(send(
                        TenantDocumentCodec.key("shop"),
                        "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {" + limits
                                + "}}",
                        ANYBODY))
                .isEqualTo("unchanged");
    }

    private String adopt(String name, String... components) {
        return publish(name, "adopt: true,", ANYBODY, components);
    }

    private String publish(String name, String fields, ChangeHeaders headers, String... components) {
        return send("shop/" + name, document(name, fields, components), headers);
    }

    private String send(String key, @Nullable String value, ChangeHeaders headers) {
        return run(core.spec(record(key, value, headers)));
    }

    private IncomingRecord record(String key, @Nullable String value, ChangeHeaders headers) {
        inbox.add(new IncomingRecord(
                Topics.SPECS,
                0,
                inbox.size(),
                key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8),
                headers,
                Instant.EPOCH,
                RecordHeaders.CURRENT_REVISION));
        return inbox.getLast();
    }

    /**
     * Executes effects as Kafka and the readers of {@code applications} would, and returns how Intake judged the
     * record.
     */
    private String run(List<StreamEffect> effects) {
        String verdict = "unchanged";
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.StoreValue keep) {
                store.compute(keep.key(), (key, old) -> keep.value() == null ? null : Json.bytes(keep.value()));
            } else if (effect instanceof StreamEffect.Publish publish) {
                wishes.merge(
                        publish.key(),
                        (Wish) publish.value(),
                        (old, next) -> next.generation() >= old.generation() ? next : old);
                verdict = "accepted";
            } else if (effect instanceof StreamEffect.WriteDeadLetter refuse) {
                verdict = refuse.letter().code() + " " + refuse.letter().problems();
            }
        }
        return verdict;
    }

    private void restart() throws UnreadableRecordException {
        core = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);
        for (Map.Entry<String, byte[]> entry : store.entrySet()) {
            core.restore(entry.getKey(), entry.getValue());
        }
    }
}
