package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how an application is built from rendered charts and Kustomizations, which may contain objects and fields that
 * only Helm or kubectl can handle.
 */
class ManifestApplicationFactoryTest {
    private static final String CONFIG = "{apiVersion: v1, kind: ConfigMap, metadata: {name: web%s}}";

    @Test
    void movesObjectsToTheNamespaceOfTheApplication() throws IOException {
        PreparedApplication shop = make(
                        null,
                        CONFIG.formatted(", namespace: prod"),
                        "{apiVersion: v1, kind: Namespace, metadata: {name: prod}}",
                        "{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Secret, metadata: {name: key,"
                                + " namespace: shop}}]}")
                .orElseThrow();
        assertThat(names(shop)).containsExactly("web", "key");
        assertThat(shop.application().spec().components().get(0).manifests())
                .allMatch(object -> object.at("/metadata/namespace").asText().equals("shop"));
        assertThat(shop.remarks())
                .containsExactly(
                        "Namespace prod of ConfigMap web becomes shop, that of the application; --name NAMESPACE/NAME"
                                + " chooses another.",
                        "Left out: Namespace prod, with what it sets. Clusters are given the namespace shop by their"
                                + " agents.");
    }

    @Test
    void takesANullNamespaceAsAbsent() throws IOException {
        assertThat(make(null, CONFIG.formatted(", namespace: null"))
                        .orElseThrow()
                        .remarks())
                .isEmpty();
    }

    @Test
    void saysWhyNoObjectIsLeft() throws IOException {
        assertThat(make(null, "{apiVersion: v1, kind: Namespace, metadata: {name: prod}}")
                        .sentences())
                .singleElement()
                .asString()
                .startsWith("the application would have no object; Namespaces,");
    }

    @Test
    void takesAFileOfManyObjects() throws IOException {
        String[] objects = IntStream.range(0, 250)
                .mapToObj(i -> CONFIG.formatted("").replace("web", "web-" + i))
                .toArray(String[]::new);
        assertThat(names(make(null, objects).orElseThrow())).hasSize(250);
    }

    @Test
    void keepsReplicasOfWorkloads() throws IOException {
        String deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: w%1$d}, spec: {replicas: %1$d,"
                + " selector: {matchLabels: {app: w}}, template: {metadata: {labels: {app: w}}, spec: {containers:"
                + " [{name: main, image: busybox}]}}}}";
        assertThat(make(null, deployment.formatted(1), deployment.formatted(2))
                        .orElseThrow()
                        .application()
                        .spec()
                        .components()
                        .get(0)
                        .totalRequest()
                        .pods())
                .isEqualTo(3);
    }

    /** A Service address inside a string is wrong after the Service has moved to another namespace. */
    @Test
    void warnsAboutServiceAddressesInTexts() throws IOException {
        PreparedApplication shop = make(
                        null,
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: prod}, data: {db:"
                                + " db.prod.svc.cluster.local}}")
                .orElseThrow();
        assertThat(shop.remarks())
                .contains("Some texts name Services in the namespace prod, such as NAME.prod.svc. They are not"
                        + " changed.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pre-install", "post-install,post-upgrade", "pre-upgrade", "post-upgrade"})
    void ordersHooksThatHelmWaitsFor(String events) throws IOException {
        assertThat(make(null, CONFIG.formatted(""), job(events))
                        .orElseThrow()
                        .application()
                        .spec()
                        .components()
                        .get(0)
                        .hookJobs())
                .hasSize(1);
    }

    @Test
    void treatsHooksAsChosen() throws IOException {
        PreparedApplication without =
                make(HookPolicy.none, CONFIG.formatted(""), job("pre-install")).orElseThrow();
        assertThat(names(without)).containsExactly("web");
        assertThat(without.remarks()).containsExactly("Left out: Job seed (pre-install).");
        PreparedApplication with =
                make(HookPolicy.all, CONFIG.formatted(""), job("pre-install")).orElseThrow();
        assertThat(names(with)).containsExactly("web", "seed");
    }

    /**
     * Hooks that run no pods are accepted, because they need no ordering. As with Helm, their objects exist before any
     * pod that uses them starts.
     */
    @Test
    void appliesHooksThatRunNothing() throws IOException {
        String hook = CONFIG.formatted(", annotations: {helm.sh/hook: pre-install}");
        assertThat(names(make(null, hook).orElseThrow())).containsExactly("web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "pre-delete", "post-delete", "post-rollback"})
    void leavesOutHooksForOtherEvents(String events) throws IOException {
        for (HookPolicy choice : HookPolicy.values()) {
            assertThat(applied(make(choice, CONFIG.formatted(""), job(events)).orElseThrow()))
                    .containsExactly("web");
        }
        assertThat(applied(make(null, CONFIG.formatted(""), job(events)).orElseThrow()))
                .containsExactly("web");
    }

    private static ReadResult<PreparedApplication> make(@Nullable HookPolicy hooks, String... objects)
            throws IOException {
        ManifestBundle bundle = new ManifestBundle();
        byte[] text = String.join("\n---\n", objects).getBytes(StandardCharsets.UTF_8);
        bundle.add(new ByteArrayInputStream(text), "objects.yaml");
        return new ManifestApplicationFactory(
                        AppKey.parse("shop"), List.of(), Map.of(), List.of(), hooks, List.of(), null, Map.of())
                .build(bundle);
    }

    private static String job(String events) {
        return "{apiVersion: batch/v1, kind: Job, metadata: {name: seed, annotations: {helm.sh/hook: \"" + events
                + "\"}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}}}";
    }

    private static List<String> names(PreparedApplication published) {
        return StreamSupport.stream(
                        published.document().at("/spec/components/0/manifests").spliterator(), false)
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    private static List<String> applied(PreparedApplication published) {
        return published.application().spec().components().get(0).manifests().stream()
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    @Test
    void keepsIstiosLabelsOfANamespace() throws IOException {
        PreparedApplication shop = make(
                        null,
                        CONFIG.formatted(""),
                        "{apiVersion: v1, kind: Namespace, metadata: {name: prod, labels: {team: a, istio.io/rev: stable}}}")
                .orElseThrow();

        assertThat(shop.application().spec().components().get(0).namespaceLabels())
                .isEqualTo(Map.of("istio.io/rev", "stable"));
    }
}
