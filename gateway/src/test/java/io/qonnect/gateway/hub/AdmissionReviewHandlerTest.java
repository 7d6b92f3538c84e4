package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.api.GatewayFederation;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdmissionReviewHandlerTest {
    private final InMemoryHub hub = new InMemoryHub();
    private final AdmissionReviewHandler handler =
            new AdmissionReviewHandler("hub/main", new GatewayFederation(hub.model, hub));

    private static String configMap(String name) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"" + name + "\"}}";
    }

    private static String application(String name, String object) {
        return "kind: {kind: Application}, object: {metadata: {namespace: shop, name: %s}, spec: {components: [{name: web, manifests: [%s]}]}}"
                .formatted(name, configMap(object));
    }

    private JsonNode answer(String request) throws IOException {
        byte[] review = Json.bytes(InMemoryTenants.yaml("{request: {uid: a, " + request + "}}"));
        return Json.mapper().readTree(handler.answer(review)).path("response");
    }

    private void assertAnswer(String request, boolean allowed, String words) throws IOException {
        JsonNode response = answer(request);
        assertThat(response.path("allowed").asBoolean()).as(response.toString()).isEqualTo(allowed);
        assertThat(response.path(allowed ? "warnings" : "status").toString())
                .contains(words)
                .doesNotContain("ledger");
    }

    @BeforeEach
    void fillTheQuota() throws IOException {
        hub.tenants.apply("shop", "{quota: {components: 1}}");
        hub.tenants.apply("ledger-team", "{hosts: ['*.ledger.example.org']}");
        hub.apply("ledger", configMap("accounts"));
        hub.pass(4);
    }

    @Test
    void aDryRunFailsForAQuotaThatOthersHaveUsedAndNamesNeither() throws IOException {
        assertAnswer("dryRun: true, " + application("web", "settings"), false, ErrorCodes.TENANT_QUOTA);
        assertThat(answer("dryRun: true, " + application("web", "settings"))
                        .at("/status/message")
                        .asText())
                .doesNotContainPattern("[0-9]");
        assertAnswer(application("web", "settings"), true, ErrorCodes.TENANT_QUOTA);
    }

    @Test
    void theDryRunOfFluxPassesSoThatTheSameCommitCanRaiseTheLimit() throws IOException {
        assertAnswer(
                "dryRun: true, options: {fieldManager: kustomize-controller}, " + application("web", "settings"),
                true,
                ErrorCodes.TENANT_QUOTA);
    }

    @Test
    void aChangeAndARenameCountOnce() throws IOException {
        assertThat(answer("dryRun: true, " + application("ledger", "other")).toString())
                .isEqualTo("{\"uid\":\"a\",\"allowed\":true}");
        assertAnswer("dryRun: true, " + application("renamed", "accounts"), true, "Another resource");
    }

    @Test
    void aDryRunFailsForObjectsThatNoResourceCanGiveUp() throws IOException {
        hub.remove("ledger");
        hub.pass(130);
        assertAnswer("dryRun: true, " + application("web", "accounts"), false, "another application");
    }

    @Test
    void aTenantIsRefusedForAMistakeAndWarnedOfASharedHost() throws IOException {
        String tenant = "kind: {kind: Tenant}, dryRun: true, object: {metadata: {name: shop}, spec: %s}";
        assertAnswer(tenant.formatted("{allow: {priorityClass: [high]}}"), false, "priorityClasses");
        assertAnswer(tenant.formatted("{hosts: ['*.example.org']}"), true, "another tenant");
    }

    @Test
    void theDeletionOfATenantSaysWhatHappens() throws IOException {
        String deletion = "kind: {kind: Tenant}, object: null, oldObject: {metadata: {name: shop}, spec: %s}";
        assertAnswer(deletion.formatted("{}"), true, "the deletion waits");
        assertAnswer(deletion.formatted("{deletionPolicy: Delete}"), true, "may move");
        assertThat(answer(deletion.formatted("{deletionPolicy: Orphan}")).has("warnings"))
                .isFalse();
    }

    @Test
    void checksANewMoveByHandAndLetsAnyMoveBeRemoved() throws IOException {
        String plain = application("ledger", "accounts").replace("kind: {kind: Application}, object: ", "");
        String moved = plain.replace("name: ledger}", "name: ledger, annotations: {move.qonnect.io/wbe: fog-2}}");
        String update = "kind: {kind: Application}, oldObject: %s, object: %s";
        assertAnswer(update.formatted(plain, moved), false, "names no component");
        assertThat(answer(update.formatted(moved, moved)).path("allowed").asBoolean())
                .isTrue();
        assertThat(answer(update.formatted(moved, plain)).path("allowed").asBoolean())
                .isTrue();
    }
}
