package io.qonnect.streams.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.OrphanDeletionFormat;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IntakeCoreTest {
    private final IntakeCore core = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);

    @Test
    void acceptsASpecAsTheGenerationOfItsOffset() {
        List<StreamEffect> effects = put(12, null, spec("shop", "web", 1));
        Wish wish = published(effects);
        assertThat(wish.generation()).isEqualTo(12);
        assertThat(wish.application()).hasToString("shop/shop");
        assertThat(wish.deleted()).isFalse();
        assertThat(effects).contains(new StreamEffect.StoreValue("wish/shop/shop/" + wish.generation(), wish));
        assertThat(told(effects)).isEqualTo("SpecAccepted: shop/shop is accepted as generation 12: 1 component.");
    }

    @Test
    void acceptsThePapersOwnForm() {
        String paper = """
                apiVersion: swarmchestrate.tu-berlin.de/v1
                kind: Application
                metadata: {name: shop, labels: {a: b}, qos: {energy: 1.0, pricing: 0.0, performance: 0.0}}
                fog_svc: |
                  apiVersion: v1
                  kind: ConfigMap
                  metadata: {name: web}
                """;
        Wish wish = published(put(12, null, paper));
        assertThat(wish.wanted().orElseThrow().component("fog")).isPresent();
        List<StreamEffect> effects = put(13, null, paper.replace("energy: 1.0", "energy: -1.0"));
        assertThat(refused(effects).problems())
                .singleElement()
                .asString()
                .contains("metadata.qos.energy is -1.0; weights must be finite numbers of at least 0");
    }

    @Test
    void reportsUnchangedSpec() {
        put(1, null, spec("shop", "web", 1));
        assertThat(put(2, "shop", spec("shop", "web", 1)))
                .singleElement()
                .extracting(IntakeCoreTest::text)
                .isEqualTo("SpecUnchanged: shop/shop is unchanged.");
    }

    @Test
    void dropsOlderAndRepeatsEqualOffset() {
        Wish five = published(put(5, null, spec("shop", "web", 1)));
        Wish six = published(put(6, null, spec("shop", "web", 2)));
        assertThat(put(5, null, spec("shop", "web", 1))).containsExactly(new StreamEffect.Archive("shop/shop/0", five));
        assertThat(put(6, null, spec("shop", "web", 2)))
                .containsExactly(
                        new StreamEffect.Publish("shop/shop", six), new StreamEffect.Archive("shop/shop/1", six));
    }

    @Test
    void namesEveryProblemAndKeepsTheAcceptedWish() {
        put(1, null, spec("shop", "web", 1));
        List<StreamEffect> effects = put(
                2,
                null,
                spec("shop", "web", 1).replace("replicas: 1", "replicas: -1").replace("energy", "enrgy"));
        DeadLetter letter = refused(effects);
        assertThat(letter.problems()).hasSizeGreaterThanOrEqualTo(2);
        assertThat(letter.offset()).isEqualTo(2);
        assertThat(letter.application()).isEqualTo("shop/shop");
        assertThat(letter.problems().get(0)).contains(" " + letter.field() + " ");
        assertThat(told(effects))
                .startsWith("SpecRefused: shop/shop in qonnect.specs.v1/0 at offset 2 is refused with ")
                .contains(letter.problems());
        assertThat(put(3, null, spec("shop", "web", 1)))
                .extracting(IntakeCoreTest::text)
                .allMatch(t -> t.startsWith("SpecUnchanged"));
    }

    @Test
    void refusesKeyThatDiffersFromName() {
        List<StreamEffect> effects = put(1, "other", spec("shop", "web", 1));
        assertThat(refused(effects).code()).isEqualTo(ErrorCodes.KEY_MISMATCH);
        assertThat(refused(effects).problems())
                .containsExactly(
                        "metadata.name is that of shop/shop, but the record's key is \"other\"; the key, when there is one, must be"
                                + " the name or namespace/name. Publish it under the key shop or under none.");
        assertThat(published(put(2, "shop/shop", spec("shop", "web", 1))).generation())
                .isEqualTo(2);
    }

    @Test
    void refusesBareKeyInOtherNamespace() {
        String staging = spec("shop", "web", 1).replace("name: shop}", "name: shop, namespace: staging}");
        assertThat(refused(put(1, "shop", staging)).problems())
                .containsExactly(
                        "metadata.name is that of staging/shop, but the record's key is \"shop\"; the key, when there is one, must"
                                + " be namespace/name, as it is not named like its namespace. Publish it under the key"
                                + " staging/shop or under none.");
        assertThat(published(put(2, "staging/shop", staging)).application()).hasToString("staging/shop");
    }

    @Test
    void refusesGarbage() {
        List<StreamEffect> effects = put(3, "x", "\u0000\u0001{{{");
        assertThat(refused(effects).problems()).isNotEmpty();
        assertThat(told(effects))
                .startsWith("SpecRefused: A record in qonnect.specs.v1/0 at offset 3 is refused with ");
    }

    @Test
    void deletesUnderTheKey() {
        put(1, null, spec("shop", "web", 1));
        Wish wish = published(put(2, "shop", null));
        assertThat(wish.deleted()).isTrue();
        assertThat(wish.generation()).isEqualTo(2);
        assertThat(put(3, "shop", null))
                .extracting(IntakeCoreTest::text)
                .containsExactly("SpecUnchanged: shop/shop is deleted already.");
        assertThat(published(put(4, "shop", spec("shop", "web", 1))).deleted()).isFalse();
    }

    @Test
    void acceptsADeletionThatOrphans() {
        put(1, null, spec("shop", "web", 1));

        Wish wish = published(put(2, "shop", new String(OrphanDeletionFormat.orphan(), StandardCharsets.UTF_8)));

        assertThat(wish)
                .isEqualTo(Wish.builder(AppKey.parse("shop"), 2, ApplicationSpecHasher.DELETED)
                        .deleted(true)
                        .orphan(true)
                        .build());
    }

    @Test
    void deletesNothingForAMisspeltOrphan() {
        put(1, null, spec("shop", "web", 1));

        assertThat(refused(put(
                                2,
                                "shop",
                                "{apiVersion: qonnect.io/v1alpha1, kind: DeleteOptions, propagationPolicy: orphan}"))
                        .problems())
                .isNotEmpty();
    }

    @Test
    void refusesDeleteWithoutKey() {
        assertThat(refused(put(1, null, null)).problems())
                .containsExactly(
                        "the document is null under no key; a null value deletes the application that the key names. Write the"
                                + " application's name, or namespace/name, as the key.");
        assertThat(refused(put(1, "A b", null)).code()).isEqualTo(ErrorCodes.KEY_MISSING);
        assertThat(put(1, "nobody", null))
                .extracting(IntakeCoreTest::text)
                .containsExactly("SpecUnchanged: nobody/nobody is not there, so there is nothing to delete.");
    }

    @Test
    void refusesObjectOfAnotherApplication() {
        put(1, null, spec("shop", "web", 1));
        String other = spec("copy", "web", 1).replace("name: copy}", "name: copy, namespace: shop}");
        assertThat(refused(put(2, null, other)).problems())
                .containsExactly(
                        "spec.components has Deployment shop/web, which application shop/shop owns; no object may belong to two"
                                + " applications. Write adopt: true to take it over as it runs, or rename it.");
        put(3, "shop", null);
        assertThat(published(put(4, null, other)).application()).hasToString("shop/copy");
    }

    @Test
    void releasesTheObjectsThatANewerWishDropped() {
        put(1, null, spec("shop", "web", 1));
        put(2, null, spec("shop", "front", 1));
        String other = spec("copy", "web", 1).replace("name: copy}", "name: copy, namespace: shop}");
        assertThat(published(put(3, null, other)).application()).hasToString("shop/copy");
    }

    @Test
    void ignoresSupersededWishWithLostObjects() {
        put(1, null, spec("shop", "web", 1));
        put(2, null, spec("shop", "front", 1));
        put(3, null, spec("copy", "web", 1).replace("name: copy}", "name: copy, namespace: shop}"));
        assertThat(put(1, null, spec("shop", "web", 1))).hasOnlyElementsOfType(StreamEffect.Archive.class);
    }

    @Test
    void remembersAcrossARestart() throws UnreadableRecordException {
        Wish wish = published(put(7, null, spec("shop", "web", 1)));
        IntakeCore restarted = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);
        restarted.restore("wish/shop/shop", Json.bytes(wish));
        assertThat(restarted.spec(incoming(7, null, spec("shop", "web", 1))))
                .containsExactly(new StreamEffect.Publish("shop/shop", wish));
        assertThat(restarted.spec(incoming(6, null, spec("shop", "web", 2)))).isEmpty();
    }

    @Test
    void ignoresLateStateOfDisconnectedInstance() throws UnreadableRecordException {
        TreeMap<String, Object> kept = new TreeMap<>();
        keep(kept, put(9, null, spec("shop", "web", 1)));
        List<StreamEffect> late = put(10, null, spec("shop", "web", 2));
        keep(kept, late);
        Wish newest = published(keep(kept, put(11, null, spec("shop", "front", 2))));
        assertThat(kept).containsOnlyKeys("versions/shop/shop", "wish/shop/shop/11");
        keep(kept, late);

        IntakeCore restarted = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);
        for (Map.Entry<String, Object> entry : kept.entrySet()) {
            restarted.restore(entry.getKey(), Json.bytes(entry.getValue()));
        }
        assertThat(restarted.forgetSuperseded())
                .containsExactly(new StreamEffect.StoreValue("wish/shop/shop/10", null));
        assertThat(restarted.forgetSuperseded()).isEmpty();
        assertThat(restarted.spec(incoming(11, null, spec("shop", "front", 2))))
                .containsExactly(new StreamEffect.Publish("shop/shop", newest));
    }

    /**
     * A refused record must stay refused when it is read again. The test simulates that Intake was killed after storing
     * its state but before committing its offset.
     */
    @Test
    void keepsRefusalWhenReadAgain() throws UnreadableRecordException {
        String other = spec("copy", "web", 1).replace("name: copy}", "name: copy, namespace: shop}");
        TreeMap<String, Object> kept = new TreeMap<>();
        keep(kept, put(10, null, spec("shop", "web", 1)));
        refused(keep(kept, put(11, null, other)));
        keep(kept, put(12, "shop", null));

        IntakeCore restarted = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);
        for (Map.Entry<String, Object> entry : kept.entrySet()) {
            restarted.restore(entry.getKey(), Json.bytes(entry.getValue()));
        }
        assertThat(restarted.spec(incoming(11, null, other))).isEmpty();
        assertThat(published(restarted.spec(incoming(13, null, other))).application())
                .hasToString("shop/copy");
    }

    @Test
    void remembersTheLastRefusalsOnly() {
        TreeMap<String, Object> kept = new TreeMap<>();
        keep(kept, put(1, null, spec("shop", "web", 1)));
        String other = spec("copy", "web", 1).replace("name: copy}", "name: copy, namespace: shop}");
        for (int offset = 2; offset < RecentRefusals.MAX_ENTRIES + 4; offset++) {
            refused(keep(kept, put(offset, null, other)));
        }
        assertThat(kept).hasSize(2 + RecentRefusals.MAX_ENTRIES).doesNotContainKeys("refused/2", "refused/3");
    }

    private static List<StreamEffect> keep(Map<String, Object> kept, List<StreamEffect> effects) {
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.StoreValue keep) {
                Object value = keep.value();
                if (value == null) {
                    kept.remove(keep.key());
                } else {
                    kept.put(keep.key(), value);
                }
            }
        }
        return effects;
    }

    static String spec(String name, String object, int replicas) {
        return """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: %s}
                spec:
                  qos:
                    weights: {energy: 1}
                  components:
                  - name: web
                    replicas: %d
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: %s}
                      spec:
                        selector: {matchLabels: {app: web}}
                        template:
                          metadata: {labels: {app: web}}
                          spec:
                            containers:
                            - {name: web, image: "example.com/web:1", resources: {requests: {cpu: 100m, memory: 64Mi}}}
                """.formatted(name, replicas, object);
    }

    private List<StreamEffect> put(long offset, @Nullable String key, @Nullable String value) {
        return core.spec(incoming(offset, key, value));
    }

    private static IncomingRecord incoming(long offset, @Nullable String key, @Nullable String value) {
        return IncomingRecord.withoutHeaders(
                Topics.SPECS,
                0,
                offset,
                key == null ? null : key.getBytes(UTF_8),
                value == null ? null : value.getBytes(UTF_8));
    }

    private static Wish published(List<StreamEffect> effects) {
        return effects.stream()
                .filter(StreamEffect.Publish.class::isInstance)
                .map(e -> (Wish) ((StreamEffect.Publish) e).value())
                .findFirst()
                .orElseThrow(() -> new AssertionError("nothing published: " + effects));
    }

    private static DeadLetter refused(List<StreamEffect> effects) {
        assertThat(effects).noneMatch(StreamEffect.Publish.class::isInstance);
        return effects.stream()
                .filter(StreamEffect.WriteDeadLetter.class::isInstance)
                .map(e -> ((StreamEffect.WriteDeadLetter) e).letter())
                .findFirst()
                .orElseThrow(() -> new AssertionError("nothing refused: " + effects));
    }

    private static String told(List<StreamEffect> effects) {
        return text(effects.getLast());
    }

    private static String text(StreamEffect effect) {
        return effect instanceof StreamEffect.EmitEvent tell
                ? tell.reason() + ": " + tell.message()
                : effect.toString();
    }
}
