package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.changes.operation.Rollback;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.client.store.versions.HistoryEntry;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no export drops a field that a newer release has stored. */
class StoredSpecReaderTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String DOCUMENT = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop, labels: {team: a}}
            spec:
              components:
              - name: web
                spread: {clusters: 2, across: zone}
                manifests:
                - apiVersion: example.org/v1
                  kind: Numbers
                  metadata: {name: web}
                  spec: {values: [1.10, 1.0, 1e3, 1.5e-7, -0.0, 0.1234567890123456789, 9007199254740993, null, "\\U0001F600"]}
              qos: {weights: {energy: 1, cost: 2}}
              rescheduling: {minImprovementPercent: 7.3}
            """;

    private final FederationView view = new FederationView();
    private final ApplicationVersionCollector versions = new ApplicationVersionCollector();

    @Test
    void exportsWhatThisReleaseHasStored() {
        store(Topics.APPLICATIONS, 1, spec -> {});

        assertThat(StoredSpecReader.written(view, wish()).hasSpread()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/components/0", "/components/0/spread", "/qos"})
    void refusesExportAndBackupOfUnknownField(String parent) {
        store(Topics.APPLICATIONS, 1, spec -> ((ObjectNode) spec.at(parent)).put("standby", 1));

        assertThatThrownBy(() -> StoredSpecReader.written(view, wish()))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContainingAll("Generation 1 of shop", "Use the version that Streams runs");
        assertThatThrownBy(() -> Backup.of(view)).hasMessageContaining("Generation 1 of shop");
    }

    @Test
    void refusesExportOfUnknownValue() {
        store(Topics.APPLICATIONS, 1, spec -> spec.withObject("/qos").put("algorithm", "Lottery"));

        assertThatThrownBy(() -> StoredSpecReader.written(view, wish())).isInstanceOf(RequestFailed.class);
    }

    @Test
    void refusesRollbackOnlyToVersionWithUnknownField() {
        store(Topics.VERSIONS, 1, spec -> {});
        store(Topics.VERSIONS, 2, spec -> spec.put("standby", 1));
        store(Topics.APPLICATIONS, 3, spec -> spec.put("standby", 2));

        assertThatThrownBy(() -> Rollback.of(versions, view, view, SHOP, null, false))
                .hasMessageContaining("Generation 2 of shop");
        assertThat(Rollback.of(versions, view, view, SHOP, 1L, false).content().hasSpread())
                .isTrue();
        assertThat(HistoryEntry.of(VersionHistory.of(versions, SHOP))).hasSize(3);
    }

    private Wish wish() {
        return Objects.requireNonNull(view.wishes().get(SHOP));
    }

    /** Stores a wish as a newer release would: its hash covers the changes. */
    private void store(String topic, int generation, Consumer<ObjectNode> change) {
        Wish known = ApplicationReader.read(DOCUMENT.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(generation);
        ObjectNode stored = Json.mapper().valueToTree(known);
        JsonNode before = stored.deepCopy();
        change.accept(stored.withObject("/spec"));
        if (!stored.equals(before)) {
            stored.put("hash", JsonHash.of(stored.path("spec")));
        }
        String key = topic.equals(Topics.VERSIONS) ? VersionTopicKeys.key(SHOP, generation) : SHOP.toString();
        TopicRecord record = new TopicRecord(topic, 0, generation, 0, key, Json.bytes(stored), null, false);
        view.accept(record);
        versions.accept(record);
    }
}
