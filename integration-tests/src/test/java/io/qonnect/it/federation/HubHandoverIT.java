package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Checks that renaming, splitting and orphaning resources in a real API server keeps their claims. */
@OnFleet
@Tag("slow")
class HubHandoverIT {
    private static final ApiResource CLAIMS = new ApiResource("v1", "persistentvolumeclaims");
    private static final String CLAIM =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}";
    private static final String SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}";

    @TempDir
    static Path folder;

    private static TestHub hub;
    private String namespace;
    private List<String> claims;

    @BeforeAll
    static void startHub() throws InterruptedException {
        hub = new TestHub(folder);
        hub.startGateway();
    }

    @AfterAll
    static void stopHub() {
        hub.close();
    }

    @BeforeEach
    void createResource(TestInfo test) {
        namespace = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        hub.createNamespace(namespace);
        hub.create(resource("old", CLAIM, SETTINGS));
        hub.awaitReason(namespace, "old", "Serving");
        claims = uids(CLAIMS);
        assertThat(claims).hasSize(1);
    }

    @AfterEach
    void end() {
        hub.end(namespace);
    }

    @Test
    void applyThenDelete() {
        hub.create(resource("new", CLAIM, SETTINGS));
        assertThat(hub.awaitReason(namespace, "new", "Refused")).contains("handed over");
        hub.delete(namespace, "old");
        awaitHandedOver();
    }

    @Test
    void deleteThenApplyWithoutSomeObjects() {
        hub.delete(namespace, "old");
        hub.create(resource("new", CLAIM));
        awaitHandedOver();
        await().atMost(Fleet.PATIENCE)
                .until(() -> Fleet.shared().views().stream()
                        .allMatch(view -> view.get(ApiResource.CONFIG_MAPS, namespace, "settings")
                                .isEmpty()));
        assertThat(uids(CLAIMS)).isEqualTo(claims);
    }

    @Test
    void splitByEditingTheGiver() {
        hub.patch(namespace, "old", resource("old", SETTINGS));
        hub.create(resource("new", CLAIM));
        List.of("new", "old").forEach(name -> hub.awaitReason(namespace, name, "Serving"));
        assertThat(uids(CLAIMS)).isEqualTo(claims);
    }

    @Test
    void cascadeOrphan() {
        hub.orphan(namespace, "old");
        awaitReleased();
    }

    @Test
    void cascadeOrphanWhileNoGatewayRuns() throws InterruptedException {
        hub.stopGateway();
        try {
            hub.orphan(namespace, "old");
            // what the garbage collector does
            assertThatThrownBy(() -> hub.patch(
                            namespace, "old", TestHub.yaml("{metadata: {finalizers: [qonnect.io/application]}}")))
                    .hasMessageContaining("until QONNECT's gateway has seen it");
        } finally {
            hub.startGateway();
        }
        awaitReleased();
    }

    @Test
    void deletedNamespace() {
        hub.api.delete(ApiResource.NAMESPACES, null, namespace);
        awaitReleased();
    }

    private void awaitHandedOver() {
        hub.awaitReason(namespace, "new", "Serving");
        hub.awaitGone(namespace, "old");
        assertThat(hub.applications(namespace)).containsOnlyKeys("new");
        assertThat(uids(CLAIMS)).isEqualTo(claims);
    }

    private void awaitReleased() {
        hub.awaitGone(namespace, "old");
        assertThat(hub.applications(namespace).values()).singleElement().matches(OwnerRelease::isReleased);
        assertThat(uids(CLAIMS)).isEqualTo(claims);
    }

    private List<String> uids(ApiResource kind) {
        return Fleet.shared().views().stream()
                .flatMap(view -> view.list(kind, namespace, null).stream())
                .filter(object -> !object.path("metadata").has("deletionTimestamp"))
                .map(object -> object.at("/metadata/uid").asText())
                .toList();
    }

    private JsonNode resource(String name, String... manifests) {
        return TestHub.yaml("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: " + name
                + ", namespace: " + namespace + "}, spec: {components: [{name: web, manifests: ["
                + String.join(", ", manifests) + "]}]}}");
    }
}
