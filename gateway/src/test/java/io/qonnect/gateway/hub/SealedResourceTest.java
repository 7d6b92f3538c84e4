package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.gateway.api.GatewayFederation;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a hub in a federation that seals, where the gateway cannot compute the hash of a version. */
class SealedResourceTest {
    private static final String PASSWORD = "hunter2";

    /** Longer than the gateway waits for any answer of Intake. */
    private static final int LONG = 700;

    private final Keyring keys = Keyring.generate();
    private final InMemoryHub hub = new InMemoryHub();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResourceIsPublishedOnceAndSealed(boolean sealedInGit) throws Exception {
        hub.setSealing(keys, true, false);
        hub.apply("web", sealedInGit ? sealed(PASSWORD, keys) : clear(PASSWORD));
        hub.pass(2);
        assertInForce();
        hub.restartGateway();
        hub.pass(LONG);

        assertInForce();
        assertThat(hub.specs).singleElement().asString().contains("sealed:").doesNotContain(PASSWORD);
        assertThat(hub.copy("web").path("status").toString()).doesNotContain(PASSWORD, "sealed:");
    }

    @Test
    void theSameValueSealedAnewIsInForceWithoutANewGeneration() throws Exception {
        long generation = publishSealed();
        hub.apply("web", sealed(PASSWORD, keys));
        hub.pass(LONG);

        assertThat(hub.resource("web").status().generation()).isEqualTo(generation);
        assertThat(hub.specs).hasSize(2);
    }

    @Test
    void anotherValueIsNotInForceUntilIntakeSaysSo() throws Exception {
        long generation = publishSealed();
        hub.streamsRuns = false;
        hub.apply("web", sealed("another", keys));
        hub.pass(5);
        assertThat(hub.reason("web")).isEqualTo(PublicationState.PUBLISHED);

        hub.streamsRuns = true;
        hub.pass(2);
        assertThat(hub.resource("web").status().generation()).isGreaterThan(generation);
    }

    @Test
    void aDamagedValueIsRefusedAlthoughItHasTheDigestInForce() throws Exception {
        publishSealed();
        String stored = hub.wish("web")
                .wanted()
                .orElseThrow()
                .components()
                .get(0)
                .manifests()
                .get(0)
                .toString();
        hub.apply("web", stored.replaceFirst("\\.\\.[\\w-]{16}", ".." + "A".repeat(16)));
        hub.pass(2);

        assertThat(hub.resource("web").status().code()).isEqualTo(ErrorCodes.SEALED_VALUE);
    }

    @Test
    void turningSealingOnRotatingAndUndoingPublishNothing() throws Exception {
        hub.apply("web", clear(PASSWORD));
        hub.pass(2);
        assertThat(hub.copy("web").path("status").toString())
                .doesNotContain(hub.wish("web").hash());
        Keyring rotated = keys.rotated();
        for (Keyring next : List.of(keys, rotated)) {
            hub.setSealing(next, true, false);
            hub.pass(LONG);
            assertInForce();
        }
        hub.setSealing(rotated, false, false);
        hub.pass(LONG);

        assertInForce();
        assertThat(hub.specs).hasSize(1);
    }

    @Test
    void aSealedResourceStaysInForceAfterUndoAndGetsNoUnkeyedHash() throws Exception {
        publishSealed();
        hub.setSealing(keys, false, false);
        hub.pass(LONG);

        assertInForce();
        assertThat(hub.specs).hasSize(1);
        assertThat(hub.copy("web").path("status").toString())
                .doesNotContain(hub.wish("web").hash());
    }

    @Test
    void aRestoreUnderAnotherGenerationDoesNotSupersedeTheResource() throws Exception {
        publishSealed();
        hub.put(Topics.APPLICATIONS, "shop/web", hub.wish("web").withGeneration(5_000));
        hub.pass(2);

        assertInForce();
        assertThat(hub.specs).hasSize(1);
    }

    @Test
    void anOlderResourceWithAnotherValueIsSuperseded() throws Exception {
        publishSealed();
        ObjectNode backup = hub.copy("web");
        hub.apply("web", sealed("another", keys));
        hub.pass(2);
        hub.restore(backup);
        hub.pass(2);

        assertThat(hub.reason("web")).isEqualTo("Superseded");
    }

    @Test
    void aResourceThatWasMissingOwnsItsApplicationAgain() throws Exception {
        publishSealed();
        ObjectNode backup = hub.remove("web");
        hub.pass(130);
        assertThat(hub.wish("web").owner()).isNull();
        hub.restore(backup);
        hub.pass(3);

        assertThat(hub.wish("web").owner()).isEqualTo("hub/main");
        assertInForce();
    }

    @Test
    void followsLabelsAndTheClustersOfTheTenant() throws Exception {
        publishSealed();
        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("team", "retail"));
        hub.pass(3);
        hub.tenants.apply("shop", "{clusters: [fog]}");
        hub.pass(LONG);

        ApplicationSpec spec = hub.wish("web").wanted().orElseThrow();
        assertThat(spec.labels()).containsEntry("team", "retail");
        assertThat(spec.components().get(0).affinity().clusterNames()).containsExactly("fog");
        assertInForce();
        assertThat(hub.specs).hasSize(3);
    }

    @Test
    void aResourceIsPublishedAgainOnceItsKeyIsThere() throws Exception {
        Keyring rotated = keys.rotated();
        hub.setSealing(keys, true, false);
        hub.apply("web", sealed(PASSWORD, rotated));
        hub.pass(LONG);
        assertThat(hub.resource("web").status().code()).isEqualTo(ErrorCodes.SEALED_KEY);
        assertThat(hub.specs).hasSize(1);

        hub.setSealing(rotated, true, false);
        hub.keys = null;
        hub.pass(3);
        assertThat(hub.resource("web").status().code()).isEqualTo(ErrorCodes.SEALING_UNAVAILABLE);
        hub.keys = rotated;
        hub.pass(65);
        assertInForce();
    }

    @Test
    void aResourceThatSealingMakesTooLargeIsInvalid() throws Exception {
        hub.setSealing(keys, true, false);
        hub.apply("web", clear("x".repeat(900_000)));
        hub.pass(1);

        assertThat(hub.resource("web").status().code()).isEqualTo(ErrorCodes.TOO_LARGE);
        assertThat(hub.specs).isEmpty();
    }

    @Test
    void theWebhookWarnsOfClearValuesAndRefusesThemWithTheSecondSetting() throws Exception {
        assertThat(review(clear(PASSWORD)).toString()).isEqualTo("{\"uid\":\"a\",\"allowed\":true}");

        hub.setSealing(keys, true, false);
        assertThat(review(clear(PASSWORD)).path("warnings").toString())
                .contains("qonnect seal")
                .doesNotContain(PASSWORD);

        hub.setSealing(keys, true, true);
        assertThat(review(clear(PASSWORD)).at("/status/message").asText())
                .contains(ErrorCodes.CLEAR_SECRET)
                .doesNotContain(PASSWORD);
        assertThat(review(sealed(PASSWORD, keys)).toString()).isEqualTo("{\"uid\":\"a\",\"allowed\":true}");
    }

    @Test
    void theWebhookNamesTheCauseOfAValueThatWillNotOpen() throws Exception {
        hub.setSealing(keys, true, false);

        assertThat(review(sealed(PASSWORD, Keyring.generate())).path("warnings").toString())
                .contains(ErrorCodes.SEALED_KEY);
        assertThat(review(sealed(PASSWORD, keys).replace("\"db\"", "\"other\""))
                        .at("/status/message")
                        .asText())
                .contains(ErrorCodes.SEALED_PLACE)
                .doesNotContain("sealed:");
    }

    private JsonNode review(String secret) throws IOException {
        AdmissionReviewHandler handler = new AdmissionReviewHandler("hub/main", new GatewayFederation(hub.model, hub));
        String request =
                "{request: {uid: a, kind: {kind: Application}, object: {metadata: {namespace: shop, name: web}, spec: {components: [{name: web, manifests: [%s]}]}}}}";
        return Json.mapper()
                .readTree(handler.answer(Json.bytes(InMemoryTenants.yaml(request.formatted(secret)))))
                .path("response");
    }

    private long publishSealed() throws Exception {
        hub.setSealing(keys, true, false);
        hub.apply("web", sealed(PASSWORD, keys));
        hub.pass(2);
        assertInForce();
        return hub.wish("web").generation();
    }

    private void assertInForce() {
        assertThat(hub.resource("web").status().generation())
                .as(hub.reason("web"))
                .isEqualTo(hub.wish("web").generation());
    }

    private static String clear(String password) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"db\"},\"stringData\":{\"password\":\""
                + password + "\"}}";
    }

    private static String sealed(String password, Keyring keys) throws IOException, SealException {
        JsonNode secret = Json.mapper().readTree(clear(password));
        SecretSealer.seal(secret, "shop", keys.newest());
        return secret.toString();
    }
}
