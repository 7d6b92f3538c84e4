package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class ChangeAuthorTest {
    private static final String SETTINGS =
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"settings\"}}";
    private static final String OTHER = SETTINGS.replace("settings", "other");

    private final InMemoryHub hub = new InMemoryHub();

    private void note(String note) {
        hub.edit("web", resource -> resource.withObject("/metadata/annotations").put(ChangeAuthor.NOTE, note));
    }

    private void managed(String manager, int second, String field) {
        hub.edit(
                "web",
                resource -> resource.withArray("/metadata/managedFields")
                        .addObject()
                        .put("manager", manager)
                        .put("time", "2026-03-02T09:00:0" + second + "Z")
                        .putObject("fieldsV1")
                        .putObject(field));
    }

    @Test
    void isTheUserOfThisGenerationOrElseTheLastManagerOfTheSpec() throws IOException {
        hub.apply("web", SETTINGS);
        note("1:system:serviceaccount:flux-system:shop");
        managed("kubectl-edit", 2, "f:spec");
        managed("helm", 1, "f:spec");
        managed("gateway", 3, "f:status");
        hub.pass(2);
        assertThat(hub.wish("web").author()).isEqualTo("system:serviceaccount:flux-system:shop via hub/main");

        hub.apply("web", OTHER);
        hub.pass(2);
        assertThat(hub.wish("web").author()).isEqualTo("manager kubectl-edit via hub/main");
    }

    @Test
    void isTheHubIfNobodyCanBeTold() {
        hub.apply("web", SETTINGS);
        note("1:boss");
        managed("helm", 1, "f:spec");
        managed("kubectl", 1, "f:spec");
        assertThat(new ChangeAuthor("hub/main", false).of(hub.resource("web"))).isEqualTo("hub/main");

        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("velero.io/restore-name", "monday"));
        assertThat(new ChangeAuthor("hub/main", true).of(hub.resource("web"))).isEqualTo("hub/main");
    }

    @Test
    void aNewNoteAloneMakesNoVersion() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(2);
        Wish before = hub.wish("web");
        note("1:ann");
        hub.edit("web", resource -> resource.remove("status"));
        hub.restartGateway();
        hub.pass(60);
        assertThat(hub.wish("web")).isEqualTo(before);
    }

    @Test
    void theHubKnowsItsOwnVersionWhateverTheUsersName() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(2);
        ObjectNode backup = hub.copy("web");
        hub.apply("web", OTHER);
        note("2:a\n" + "n".repeat(500));
        hub.pass(2);
        assertThat(hub.wish("web").author()).doesNotContain("\n").endsWith("n... via hub/main");

        hub.restore(backup);
        hub.pass(2);
        assertThat(hub.reason("web")).isEqualTo("Superseded");
    }

    @Test
    void aTakeOverIsNotPutDownToWhoeverWroteTheSpec() throws IOException {
        hub.apply("web", SETTINGS);
        note("1:ann");
        hub.pass(2);
        hub.spec(
                new AppKey("shop", "web"),
                hub.resource("web").document(),
                ChangeHeaders.by("operator").takingOver(true));
        hub.pass(2);
        hub.edit("web", resource -> resource.withObject("/metadata/annotations").put(HubResource.TAKE_OVER, "1"));
        hub.pass(2);
        assertThat(hub.wish("web").author()).isEqualTo("hub/main");
    }

    @Test
    void theWebhookChangesTheNoteOnlyWithTheSpec() throws IOException {
        String stored = "{'metadata':{'generation':4,'annotations':{'qonnect.io/changed-by':'4:bob'}},'spec':{'a':1}}";
        assertThat(patch("{'spec':{}}", "null")).contains("\"/metadata/annotations\"", "1:ann");
        assertThat(patch("{'metadata':{'annotations':{'team':'shop'}},'spec':{'a':2}}", stored))
                .contains("/metadata/annotations/qonnect.io~1changed-by", "5:ann");
        assertThat(patch(stored.replace("bob", "boss"), stored)).contains("4:bob");
        assertThat(patch(stored, "{'spec':{'a':1}}")).contains("remove");
        assertThat(patch(stored, stored)).isEmpty();
    }

    private static String patch(String object, String old) throws IOException {
        String review =
                "{'request':{'uid':'u','userInfo':{'username':'ann'},'object':" + object + ",'oldObject':" + old + "}}";
        JsonNode reply = Json.mapper()
                .readTree(AuthorWebhookHandler.answer(review.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        assertThat(reply.at("/response/allowed").asBoolean()).isTrue();
        return new String(Base64.getDecoder().decode(reply.at("/response/patch").asText()), StandardCharsets.UTF_8);
    }
}
