package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.backup.Backup;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Application resources in a real API server, from their creation to their deletion. */
@OnFleet
class HubIT {
    @TempDir
    static Path folder;

    private static TestHub hub;

    @BeforeAll
    static void start() throws InterruptedException {
        hub = new TestHub(folder);
        hub.startGateway();
    }

    @AfterAll
    static void stop() {
        hub.close();
    }

    private static String file(JsonNode resource) throws IOException {
        return Files.write(folder.resolve("application.json"), Json.bytes(resource))
                .toString();
    }

    @Test
    void placesChangesAndDeletesAnApplication() {
        hub.createReady("hub-life", 1);
        JsonNode component = hub.get("hub-life", "app-0").at("/status/components/0");
        String cluster = component.path("cluster").asText();
        assertThat(Fleet.shared().available("hub-life")).containsEntry("app-0", Set.of(cluster));
        assertThat(component.path("why").asText()).startsWith("web -> " + cluster);
        await().atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThat(hub.api.list(new ApiResource("v1", "events"), "hub-life", null))
                        .extracting(event -> event.path("type").asText() + " "
                                + event.path("reason").asText())
                        .containsExactly("Normal Serving"));

        hub.patch("hub-life", "app-0", TestHub.resource("hub-life", "app-0", "2"));
        hub.awaitReason("hub-life", "app-0", "Serving");
        assertThat(Fleet.shared().deployment(cluster, "hub-life", "app-0").findValuesAsText("image"))
                .containsExactly("web:2");

        hub.delete("hub-life", "app-0");
        hub.awaitGone("hub-life", "app-0");
        Fleet.shared().awaitNothingLeft("hub-life");
    }

    @Test
    void refusesInTheWordsOfPublish() throws IOException {
        hub.createNamespace("hub-refused");
        ObjectNode wrong = TestHub.resource("hub-refused", "web", "1");
        wrong.withObject("/spec/qos/weights").put("enrgy", 1);
        String words = hub.operator
                .attempt("publish", "-f", file(wrong), "--dry-run=client")
                .err()
                .replaceFirst("(?s).*?(spec\\.qos\\.weights\\.enrgy[^\n]*).*", "$1");

        assertThat(words).startsWith("spec.qos.weights.enrgy").contains("energy");
        assertThatThrownBy(() -> hub.create(wrong))
                .hasMessageContaining("denied the request")
                .hasMessageContaining(words.substring(0, words.indexOf(';')));
    }

    @Test
    void ownsItsApplicationUntilItIsTakenOverOrOrphaned() throws IOException {
        hub.createReady("hub-owner", 1);
        String other = file(TestHub.resource("hub-owner", "app-0", "2"));
        assertThat(hub.operator.attempt("publish", "-f", other).err()).contains("hub/main", "--take-over");
        assertThat(Backup.parse(hub.operator.run("backup")).owners())
                .containsEntry(new AppKey("hub-owner", "app-0"), "hub/main");

        hub.operator.run("publish", "-f", other, "--take-over");
        hub.awaitReason("hub-owner", "app-0", "TakenOver");
        hub.patch("hub-owner", "app-0", TestHub.yaml("{metadata: {annotations: {qonnect.io/take-over: again}}}"));
        hub.awaitReason("hub-owner", "app-0", "Serving");

        hub.patch("hub-owner", "app-0", TestHub.yaml("{spec: {deletionPolicy: Orphan}}"));
        hub.awaitReason("hub-owner", "app-0", "Serving");
        hub.delete("hub-owner", "app-0");
        hub.awaitGone("hub-owner", "app-0");
        assertThat(hub.applications("hub-owner").values())
                .singleElement()
                .extracting(Wish::owner)
                .isNull();
        hub.operator.run("delete", "app", "hub-owner/app-0");
    }

    @Test
    void keepsATenantWithinItsLimits() {
        hub.operator.run("set", "tenant", "hub-tenant", "--clusters", "edge-energy", "--components", "1");
        hub.createReady("hub-tenant", 1);
        assertThat(Fleet.shared().available("hub-tenant")).containsEntry("app-0", Set.of("edge-energy"));

        hub.create(TestHub.resource("hub-tenant", "second", "1"));

        assertThat(hub.awaitReason("hub-tenant", "second", "Refused"))
                .contains("brings the tenant hub-tenant to 2 components; its quota is 1");
        assertThat(hub.operator.run("get", "tenants", "hub-tenant")).contains("1 of 1", "edge-energy");
        List.of("app-0", "second").forEach(name -> hub.delete("hub-tenant", name));
        List.of("app-0", "second").forEach(name -> hub.awaitGone("hub-tenant", name));
        hub.operator.run("delete", "tenant", "hub-tenant");
        assertThat(hub.applications("hub-tenant")).isEmpty();
    }
}
