package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.backup.TestBackups;
import io.qonnect.client.changes.warning.IngressAddressWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the field {@code entry} is read, printed and warned about, using {@code examples/entry}. */
class EntryDocumentTest {
    private static final String FIELD = "    entry: Stays\n";
    private static final String DOOR = """
              - name: door
                entry: %s
                manifests:
                - apiVersion: networking.k8s.io/v1
                  kind: Ingress
                  metadata: {name: door}
                  spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
              qos:
            """;

    @Test
    void splitsTheEntryOffWithoutThePlaceOfItsPods() {
        ApplicationSpec spec = read(with(
                        "entry: Stays\n    tier: edge\n    placement: {clusterAffinity: {exclude: [a]}}"))
                .orElseThrow()
                .spec();

        assertThat(spec.components()).extracting(ComponentSpec::name).containsExactly("web", "web-entry");
        assertThat(spec.components().get(0).manifests())
                .extracting(EntryObjectFinder::title)
                .containsExactly("Deployment web");
        ComponentSpec entry = spec.components().get(1);
        assertThat(entry.manifests())
                .extracting(EntryObjectFinder::title)
                .containsExactly("Service web", "Ingress web");
        assertThat(entry.entry()).isEqualTo(new EntrySpec(EntrySpec.Policy.Stays, "web", null));
        assertThat(entry.tiers()).isEmpty();
        assertThat(entry.affinity()).isEqualTo(ClusterAffinity.ANY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stays", "Follows", "{policy: Stays, cluster: a}", "{policy: Follows, overlap: 30m}"})
    void printsAndBacksUpADocumentThatGivesTheSameWish(String entry) {
        assertSurvivesBackup(read(with("entry: " + entry)).orElseThrow());
    }

    @Test
    void leavesAComponentWithoutPodsWhole() {
        Application application =
                read(example().replace("  qos:\n", DOOR.formatted("Stays"))).orElseThrow();

        assertThat(application.spec().components())
                .extracting(ComponentSpec::name)
                .containsExactly("web", "web-entry", "door");
        assertSurvivesBackup(application);
    }

    private static void assertSurvivesBackup(Application application) {
        AppKey key = application.key();
        String backup = TestBackups.backup(
                        List.of(), Map.of(key, ApplicationExporter.document(key, application.spec())))
                .text();

        assertThat(Backup.parse(backup).applications().values())
                .extracting(
                        document -> ApplicationReader.read(Json.bytes(document)).orElseThrow())
                .containsExactly(application);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        stays | it must be Follows or Stays
        {cluster: a} | Write policy: Stays or policy: Follows
        {policy: Follows, cluster: a} | an entry that follows is in the cluster of its component
        {policy: Follows, overlap: 60} | a number without a unit
        {policy: Stays, ttl: 1m} | ttl
        """)
    void refusesAWrongField(String entry, String message) {
        assertRefused(with("entry: " + entry), message);
    }

    @Test
    void refusesWhatCannotWork() {
        assertRefused(with("entry: Follows") + "  failover: {fencing: Strict}\n", "Write entry: Stays");
        assertRefused(
                example().replace("  qos:\n", DOOR.formatted("Follows")), "is Follows in a component without pods");
        assertRefused(
                example().replace("  qos:\n", DOOR.formatted("Stays").replace("name: door\n", "name: web-entry\n")),
                "Rename web-entry");
        assertRefused(
                example().replace("- name: web\n    entry", "- name: " + "w".repeat(60) + "\n    entry"),
                "a shorter name");
        assertRefused(
                example().replaceFirst("(?s)    - apiVersion: v1.*(    - apiVersion: apps)", "$1"), "web has no entry");
    }

    @Test
    void refusesAnEntryThatNeedsMoreThanTheNamesOfServices() {
        String integration =
                "    - {apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: route}, spec: {}}\n";
        assertRefused(
                example()
                        .replace("service: {name: web", "service: {name: route")
                        .replace("  qos:\n", integration + "  qos:\n"),
                "the Service that Camel K creates for route");

        String store = """
              - name: store
                manifests: [{apiVersion: v1, kind: Service, metadata: {name: store}, spec: {ports: [{port: 80}]}}]
              qos:
            """;
        assertRefused(
                with("entry: Stays\n    connectivity: [{target: store}]")
                        .replace("web.example.org", "${store.host}")
                        .replace("  qos:\n", store),
                "takes Ingress web along, which has a placeholder");
    }

    @Test
    void remarksOnAnEntryThatWouldLoseItsAddress() {
        assertThat(remarks(example().replace(FIELD, "")))
                .containsExactly(WarningCode.ADDRESS_LOST.of("web", "Service web, Ingress web"));
        assertThat(remarks(example())).isEmpty();
        assertThat(remarks(with("placement: {clusterAffinity: {clusterNames: [a]}}")))
                .isEmpty();
    }

    private static List<Warning> remarks(String document) {
        return IngressAddressWarnings.of(read(document).orElseThrow().spec());
    }

    private static void assertRefused(String document, String message) {
        assertThat(read(document).sentences()).singleElement().asString().contains(message);
    }

    private static String with(String fields) {
        return example().replace(FIELD, "    " + fields + "\n");
    }

    private static ReadResult<Application> read(String document) {
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8));
    }

    private static String example() {
        try {
            return Files.readString(Path.of("../examples/entry/application.yaml"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
