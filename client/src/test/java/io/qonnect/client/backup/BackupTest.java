package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class BackupTest {
    /** Returns a view of the topics that were recorded from the first release. */
    private static FederationView released() throws IOException {
        FederationView view = new FederationView();
        for (String line : Files.readAllLines(Path.of("../cli/src/test/released/7b448fcf/topics.jsonl"))) {
            JsonNode record = Json.mapper().readTree(line);
            String value = record.path("payload").textValue();
            view.accept(TopicRecord.withoutHeaders(
                    record.get("topic").asText(),
                    0,
                    record.get("offset").asLong(),
                    0,
                    record.path("key").textValue(),
                    value == null ? null : value.getBytes(StandardCharsets.UTF_8)));
        }
        return view;
    }

    @Test
    void restoresTheSameClustersAndApplications() throws IOException {
        FederationView view = released();
        Backup read = Backup.parse(Backup.of(view).text());

        assertThat(read.clusters())
                .isNotEmpty()
                .containsExactlyElementsOf(view.clusters().values());
        assertThat(read.applications())
                .hasSize(4)
                .allSatisfy((key, document) -> assertThat(
                                effect(ApplicationReader.read(StrictDocumentParser.inspect(Json.bytes(document)))
                                        .orElseThrow()
                                        .spec()))
                        .isEqualTo(effect(Objects.requireNonNull(view.wishes().get(key))
                                .wanted()
                                .orElseThrow())));
    }

    /**
     * Returns a spec without the fields that a backup omits: the notes on its conversion from the format of the QONNECT
     * paper, and the mark of the release that accepted it.
     */
    private static JsonNode effect(ApplicationSpec spec) {
        return Json.mapper().<ObjectNode>valueToTree(spec).without(List.of("converted", "followsUse"));
    }

    @Test
    void readsWindowsLineEnds() throws IOException {
        String text = Backup.of(released()).text();
        assertThat(Backup.parse("\uFEFF" + text.replace("\n", "\r\n"))).isEqualTo(Backup.parse(text));
    }

    @Test
    void refusesDamagedBackup() throws IOException {
        String text = Backup.of(released()).text();
        assertThatThrownBy(() -> Backup.parse("")).hasMessageContaining("is no backup");
        assertThatThrownBy(() -> Backup.parse("kind: Application")).hasMessageContaining("is no backup");
        assertThatThrownBy(() ->
                        Backup.parse(text.substring(0, text.stripTrailing().lastIndexOf('\n'))))
                .hasMessageContaining("incomplete");
        assertThatThrownBy(() -> Backup.parse(text.substring(0, text.length() - 9)))
                .hasMessageContaining("It is no JSON.");
    }

    @Test
    void waitsForEveryAgentAndALead() throws IOException {
        assertThat(RestorePreconditions.unmet(new FederationView(), List.of("edge-1")))
                .satisfiesExactly(
                        agents -> assertThat(agents).contains("Streams", "edge-1"),
                        lead -> assertThat(lead).contains("lead"));
        assertThat(RestorePreconditions.unmet(released(), List.of("fog-energy")))
                .isEmpty();
    }

    @Test
    void tellsIntakeWhichCallsNeededConsent() throws IOException {
        FederationView view = released();
        Wish old = view.wishes().values().stream()
                .filter(wish -> !wish.deleted())
                .findFirst()
                .orElseThrow();
        AppKey key = old.application();
        assertThat(Backup.parse(Backup.of(view).text()).headers(key, null).needConsent())
                .isEmpty();

        Wish marked =
                old.withSpec(old.wanted().orElseThrow().withCallsNeedingConsent(List.of("db.bank", "vault.bank")));
        view.accept(TopicRecord.withoutHeaders(Topics.APPLICATIONS, 0, 0, 0, key.toString(), Json.bytes(marked)));
        var sent = new org.apache.kafka.common.header.internals.RecordHeaders();
        Backup.parse(Backup.of(view).text())
                .headers(key, null)
                .byName()
                .forEach((name, value) -> sent.add(name, value.getBytes(StandardCharsets.UTF_8)));

        assertThat(RecordHeaders.change(sent).needConsent()).containsExactly("db.bank", "vault.bank");
    }

    @Test
    void keepsLabelsAndMovesByHand() throws IOException {
        FederationView view = released();
        Wish wish = view.wishes().values().stream()
                .filter(one -> !one.deleted())
                .findFirst()
                .orElseThrow();
        ApplicationSpec plain = wish.wanted().orElseThrow();
        ApplicationSpec spec = plain.withLabels(Map.of("team", "retail"))
                .withMovesByHand(Map.of(plain.components().get(0).name(), "fog-2"));
        view.accept(TopicRecord.withoutHeaders(
                Topics.APPLICATIONS,
                0,
                1000,
                0,
                wish.application().toString(),
                Json.bytes(new Application(wish.application(), spec).wish(1000))));

        JsonNode document = Objects.requireNonNull(
                Backup.parse(Backup.of(view).text()).applications().get(wish.application()));
        assertThat(ApplicationReader.read(Json.bytes(document))
                        .orElseThrow()
                        .spec()
                        .hasSameMetadata(spec))
                .isTrue();
    }
}
