package io.qonnect.it.handover;

import static io.qonnect.kb.fixture.ShopObjects.claim;
import static io.qonnect.kb.fixture.ShopObjects.component;
import static io.qonnect.kb.fixture.ShopObjects.configMap;
import static io.qonnect.kb.fixture.ShopObjects.deployment;
import static io.qonnect.kb.fixture.ShopObjects.service;
import static io.qonnect.kb.fixture.ShopObjects.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.fixture.ShopObjects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tests upgrades between random pairs of application versions, while the best clusters change. Between the versions,
 * components are renamed, split and merged, and objects move between components. An object that both versions list may
 * be deleted only after its new component has created the object in another cluster. Claims must never be deleted;
 * instead, their component is placed in the cluster that has the claims.
 */
class HandoverPropertyTest {

    private static final List<String> NAMES = List.of("api", "db", "store", "web");

    /**
     * The number of steps without a decision after which the federation counts as settled. It exceeds every waiting
     * period of a move.
     */
    private static final int QUIET_STEPS = 40;

    private static final int MAX_STEPS = 3_000;

    private static final List<JsonNode> OBJECTS = List.of(
            configMap("settings", "1"),
            claim("disk"),
            claim("log"),
            service("one"),
            service("two"),
            statefulSet("set"),
            deployment("one", "settings"),
            deployment("two", "settings"),
            deployment("three"));

    /** The claim that Kubernetes creates for the StatefulSet. */
    private static final ObjectNode CREATED = claim("data-set-0");

    @Seeds(150)
    void keepsWhatBothVersionsList(long seed) throws ApiFailure {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        InMemoryFederation federation = new InMemoryFederation(random);
        Map<JsonNode, String> first = version(random);
        publish(federation, first, random);
        settle(federation, () -> {});
        federation
                .find(statefulSet("set"))
                .keySet()
                .forEach(cluster -> federation.api(cluster).make(CREATED));
        Map<JsonNode, String> second = version(random);
        Map<JsonNode, Map<String, JsonNode>> before = new LinkedHashMap<>();
        OBJECTS.stream()
                .filter(first::containsKey)
                .filter(second::containsKey)
                .forEach(object -> before.put(object, federation.find(object)));
        if (before.containsKey(statefulSet("set"))) {
            before.put(CREATED, federation.find(CREATED));
        }

        publish(federation, second, random);
        settle(federation, () -> before.forEach((object, was) -> assertSurvives(federation, object, was)));

        Decision decision = federation.lead.decision();
        if (!decision.pending().isEmpty()) {
            assertThat(decision.pending())
                    .as("only claims in two clusters hold a version up")
                    .allMatch(pending -> pending.has(PendingReason.DATA_KEPT));
            return;
        }
        assertThat(decision.copies())
                .extracting(Copy::component)
                .containsExactlyElementsOf(new TreeSet<>(second.values()));
        for (JsonNode object : OBJECTS.subList(1, OBJECTS.size())) {
            Map<String, JsonNode> now = federation.find(object);
            String owner = second.get(object);
            if (owner == null && ObjectIds.isClaim(ObjectIds.of(object))) {
                assertThat(decision.kept())
                        .as("a dropped claim stays only where its component moved away")
                        .extracting(RetainedVolumeClaims::cluster)
                        .containsAll(now.keySet());
                continue;
            }
            List<String> wanted = owner == null
                    ? List.of()
                    : List.of(decision.copiesOf(owner).get(0).cluster());
            assertThat(now.keySet())
                    .as("the clusters with %s", ObjectIds.of(object))
                    .containsExactlyElementsOf(wanted);
            before.getOrDefault(object, Map.of()).forEach((cluster, was) -> {
                JsonNode live = now.get(cluster);
                assertThat(live == null ? identity(was) : identity(live))
                        .as("uid and pods of %s", ObjectIds.of(object))
                        .isEqualTo(identity(was));
            });
        }
    }

    /**
     * Returns the uid and template labels of an object. In this test, a workload keeps its pods as long as these two
     * values are unchanged, because both versions agree in all other fields.
     */
    private static List<JsonNode> identity(JsonNode live) {
        return List.of(live.at("/metadata/uid"), live.at("/spec/template/metadata/labels"));
    }

    private static void assertSurvives(InMemoryFederation federation, JsonNode object, Map<String, JsonNode> was) {
        Map<String, JsonNode> now = federation.find(object);
        String id = ObjectIds.of(object);
        assertThat(now).as("%s in %s", id, federation.lead.states()).isNotEmpty();
        if (ObjectIds.isClaim(id)) {
            assertThat(now.values())
                    .as("%s in %s", id, federation.lead.states())
                    .map(HandoverPropertyTest::identity)
                    .containsExactlyElementsOf(was.values().stream()
                            .map(HandoverPropertyTest::identity)
                            .toList());
        }
    }

    /** Generates a random version of the application, as a map from each object to the component that lists it. */
    private static Map<JsonNode, String> version(Random random) {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        int components = 1 + random.nextInt(3);
        Map<JsonNode, String> owners = new LinkedHashMap<>();
        for (JsonNode object : OBJECTS) {
            boolean needed = object.equals(OBJECTS.get(0));
            if (needed || random.nextInt(5) > 0) {
                owners.put(object, names.get(random.nextInt(components)));
            }
        }
        return owners;
    }

    private static void publish(InMemoryFederation federation, Map<JsonNode, String> owners, Random random) {
        Map<String, List<JsonNode>> manifests = new TreeMap<>();
        owners.forEach((object, owner) ->
                manifests.computeIfAbsent(owner, none -> new ArrayList<>()).add(object));
        List<ComponentSpec> components = new ArrayList<>();
        List<String> sheet = new ArrayList<>();
        manifests.forEach((name, objects) -> {
            components.add(component(name, ClusterAffinity.ANY, objects));
            List<String> clusters = new ArrayList<>(InMemoryFederation.CLUSTERS);
            Collections.shuffle(clusters, random);
            boolean hasClaims =
                    ObjectIds.listedBy(components.getLast()).stream().anyMatch(ObjectIds::isClaim);
            String last = hasClaims || random.nextBoolean() ? "0.1" : "TierMismatch";
            sheet.add(
                    name + " " + clusters.get(0) + "=0.9 " + clusters.get(1) + "=0.5 " + clusters.get(2) + "=" + last);
        });
        federation.publish(ShopObjects.spec(components.toArray(ComponentSpec[]::new)), sheet);
    }

    private static void settle(InMemoryFederation federation, Runnable invariant) throws ApiFailure {
        int quiet = 0;
        for (int step = 0; quiet < QUIET_STEPS; step++) {
            assertThat(step)
                    .as("steps until %s rests", federation.lead.states())
                    .isLessThan(MAX_STEPS);
            quiet = federation.step() ? 0 : quiet + 1;
            invariant.run();
        }
    }
}
