package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.gateway.hub.ChangeAuthor;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Checks in a real API server that the author of a version is the user who changed its resource, whatever that user writes. */
@OnFleet
@Tag("slow")
class HubAuthorIT {
    private static final String REFUSAL = "names another user";

    @TempDir
    static Path folder;

    private static TestHub hub;
    private String namespace;
    private ClusterApiClient ann;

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
    void createUser(TestInfo test) {
        namespace = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        hub.createNamespace(namespace);
        ann = hub.serviceAccount(namespace, "ann");
    }

    @AfterEach
    void end() {
        hub.end(namespace);
    }

    @Test
    void eachChangeHasItsUser() {
        ann.create(LocalHubCluster.APPLICATIONS, namespace, resource("web", "1", "1:boss"));
        assertThat(author("web")).isEqualTo("system:serviceaccount:" + namespace + ":ann via hub/main");

        hub.patch(namespace, "web", resource("web", "2", "2:boss"));
        assertThat(author("web")).isEqualTo(hub.user() + " via hub/main");

        for (String note : List.of("'2:boss'", "'3:boss'", "null")) {
            JsonNode stored = ann.patch(
                    LocalHubCluster.APPLICATIONS,
                    namespace,
                    "web",
                    TestHub.yaml("{metadata: {annotations: {" + ChangeAuthor.NOTE + ": " + note + "}}}"));
            assertThat(stored.at("/metadata/annotations")
                            .path(ChangeAuthor.NOTE)
                            .asText())
                    .isEqualTo("2:" + hub.user());
        }
    }

    @Test
    void nobodyIsBlamedWhileNoGatewayAnswers() throws InterruptedException {
        hub.create(TestHub.resource(namespace, "web", "1"));
        assertThat(author("web")).startsWith(hub.user());
        hub.stopGateway();
        try {
            assertThatThrownBy(
                            () -> ann.create(LocalHubCluster.APPLICATIONS, namespace, resource("new", "1", "1:boss")))
                    .hasMessageContaining(REFUSAL);
            assertThatThrownBy(() -> patch("web", resource("web", "1", "1:boss")))
                    .hasMessageContaining(REFUSAL);
            assertThatThrownBy(() -> patch("web", resource("web", "2", "2:boss")))
                    .hasMessageContaining(REFUSAL);
            // the note of the last change stays, and no longer counts
            patch("web", TestHub.resource(namespace, "web", "2"));

            ann.create(LocalHubCluster.APPLICATIONS, namespace, resource("ahead", "1", "2:boss"));
            assertThatThrownBy(() -> patch("ahead", TestHub.resource(namespace, "ahead", "2")))
                    .hasMessageContaining(REFUSAL);

            ObjectNode restored = resource("restored", "1", "1:boss");
            restored.withObject("/metadata/labels").put("velero.io/restore-name", "monday");
            ann.create(LocalHubCluster.APPLICATIONS, namespace, restored);
            assertThatThrownBy(() -> patch("restored", TestHub.yaml("{metadata: {labels: null}}")))
                    .hasMessageContaining(REFUSAL);
        } finally {
            hub.startGateway();
        }
        assertThat(Stream.of("web", "ahead", "restored").map(this::author))
                .allMatch(author -> author.matches("manager \\S+ via hub/main"));
    }

    private void patch(String name, JsonNode change) {
        ann.patch(LocalHubCluster.APPLICATIONS, namespace, name, change);
    }

    private ObjectNode resource(String name, String image, String note) {
        ObjectNode resource = TestHub.resource(namespace, name, image);
        resource.withObject("/metadata/annotations").put(ChangeAuthor.NOTE, note);
        return resource;
    }

    private String author(String name) {
        hub.awaitReason(namespace, name, "Serving");
        return String.valueOf(
                Objects.requireNonNull(hub.applications(namespace).get(name)).author());
    }
}
