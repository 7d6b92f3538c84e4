package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.kb.application.Wish;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Checks that no accident in the hub deletes or changes an application. */
@OnFleet
@Tag("slow")
class HubAccidentsIT {
    @TempDir
    Path folder;

    private TestHub hub;
    private String namespace;

    @BeforeEach
    void start(TestInfo test) throws InterruptedException {
        namespace = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        hub = new TestHub(folder);
        hub.startGateway();
    }

    @AfterEach
    void stop() {
        hub.stopGateway();
        hub.end(namespace);
        hub.close();
    }

    private Map<String, Wish> running(int count) {
        hub.createReady(namespace, count);
        return hub.applications(namespace);
    }

    @Test
    void survivesTheDeletionOfTheNamespaceAndOfTheDefinition() {
        Map<String, Wish> before = running(2);

        hub.api.delete(ApiResource.NAMESPACES, null, namespace);
        await().atMost(Fleet.PATIENCE)
                .until(() ->
                        hub.api.get(ApiResource.NAMESPACES, null, namespace).isEmpty());
        assertThat(hub.applications(namespace).values()).hasSize(2).allMatch(OwnerRelease::isReleased);
        assertThat(hashes(running(2))).isEqualTo(hashes(before));

        hub.api.delete(LocalHubCluster.DEFINITIONS, null, "applications.qonnect.io");
        await().atMost(Fleet.PATIENCE)
                .until(() -> hub.api
                        .get(LocalHubCluster.DEFINITIONS, null, "applications.qonnect.io")
                        .isEmpty());
        assertThat(hashes(hub.applications(namespace))).isEqualTo(hashes(before));
    }

    /**
     * Returns the content of each application. An application gets a new generation when it loses or regains its owner.
     */
    private static Map<String, String> hashes(Map<String, Wish> applications) {
        return applications.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().hash()));
    }

    @Test
    void holdsManyDeletionsUntilTheyAreResumed() throws InterruptedException {
        List<String> names = hub.createReady(namespace, 7);
        Map<String, Wish> before = hub.applications(namespace);

        names.forEach(name -> hub.delete(namespace, name));
        names.forEach(name -> hub.awaitReason(namespace, name, "DeletionHeld"));
        assertThat(hub.applications(namespace)).isEqualTo(before);

        hub.stopGateway();
        hub.startGateway();
        hub.patch(namespace, "app-0", TestHub.yaml("{spec: {deletionPolicy: Orphan}}"));
        hub.awaitGone(namespace, "app-0");
        assertThat(hub.applications(namespace)).hasSize(7);

        await().atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThat(hub.operator
                                .run("resume", "--deletions", "--dry-run", "-n", namespace)
                                .lines())
                        .hasSize(6)
                        .doesNotContain(namespace + "/app-0"));
        hub.operator.run("resume", "--deletions", "-n", namespace);
        names.forEach(name -> hub.awaitGone(namespace, name));
        assertThat(hub.applications(namespace)).containsOnlyKeys("app-0");
    }

    @Test
    void survivesARestoredAndAnEmptyHub() {
        running(1);
        Path data = folder.resolve("etcd");
        whileAway(() -> copy(data, folder.resolve("backup")));
        hub.patch(namespace, "app-0", TestHub.resource(namespace, "app-0", "2"));
        hub.create(TestHub.resource(namespace, "later", "1"));
        List.of("app-0", "later").forEach(name -> hub.awaitReason(namespace, name, "Serving"));
        Map<String, Wish> newest = hub.applications(namespace);

        whileAway(() -> {
            Folders.delete(data);
            copy(folder.resolve("backup"), data);
        });
        hub.awaitReason(namespace, "app-0", "Superseded");
        assertThat(hashes(hub.applications(namespace))).isEqualTo(hashes(newest));

        whileAway(() -> hub.local.etcd().replaceEmpty());
        hub.local.define();
        hub.createNamespace(namespace);
        hub.create(TestHub.resource(namespace, "later", "1"));
        hub.awaitReason(namespace, "later", "Serving");
        assertThat(hashes(hub.applications(namespace))).isEqualTo(hashes(newest));
    }

    private void whileAway(Runnable accident) {
        hub.local.cluster().kill();
        hub.local.etcd().kill();
        accident.run();
        if (!hub.local.etcd().alive()) {
            hub.local.etcd().restart();
        }
        hub.local.cluster().restart();
    }

    private static void copy(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void reportsWhatWasStoredWithoutTheWebhook() throws InterruptedException {
        Map<String, Wish> before = running(1);
        hub.stopGateway();
        hub.patch(namespace, "app-0", TestHub.yaml("{spec: {components: []}}"));
        ObjectNode deep = TestHub.resource(namespace, "deep", "1");
        deep.withObject("/spec" + "/nested".repeat(900));
        hub.create(deep);

        hub.startGateway();

        assertThat(hub.awaitReason(namespace, "app-0", "Invalid")).startsWith("spec.components is empty");
        assertThat(hub.awaitReason(namespace, "deep", "Invalid")).contains("deep");
        hub.delete(namespace, "deep");
        hub.awaitGone(namespace, "deep");
        assertThat(hub.applications(namespace)).isEqualTo(before);
    }
}
