package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.signals.config.MetricSource;
import io.qonnect.signals.config.MetricSourceFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the part of the control chart that runs sources. */
class SignalsChartTest {
    private static final Map<String, String> FEDERATION = Map.of(
            "kafka.bootstrapServers", "kafka:9093",
            "kafka.secret", "of-control",
            "etcd.endpoints", "http://etcd:2379",
            "image.repository", "registry.example.org/qonnect-control");
    private static final Map<String, String> SOURCE = Map.of(
            "signals.sources[0].name", "carbon",
            "signals.sources[0].type", "electricity-maps",
            "signals.sources[0].zone", "NO",
            "signals.sources[0].cluster", "oslo",
            "signals.sources[0].keyFile", "maps-key",
            "signals.secrets[0]", "keys",
            "signals.kafkaSecret", "of-feed");

    private static List<JsonNode> render(Map<String, String> changes) {
        Map<String, String> values = new HashMap<>(FEDERATION);
        values.putAll(SOURCE);
        values.putAll(changes);
        return Chart.CONTROL.render("q", "qonnect", values);
    }

    private static JsonNode object(List<JsonNode> objects, String kind, String name) {
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind)
                        && object.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void isOffWithoutSources() {
        assertThat(Chart.CONTROL.render("q", "qonnect", FEDERATION).toString()).doesNotContain("signals");
    }

    @Test
    void givesTheProcessAFileThatItReads(@TempDir Path volumes) throws IOException {
        List<JsonNode> objects = render(Map.of());
        PodSpec pod = new PodSpec(object(objects, "Deployment", "q-signals").at("/spec/template/spec"));
        Path file = Path.of(pod.environment("pod", volumes).getOrDefault(MetricSourceFileReader.VARIABLE, ""));
        Files.createDirectories(volumes.resolve("sources"));
        Files.writeString(
                file,
                object(objects, "ConfigMap", "q-signals")
                        .at("/data/sources.yaml")
                        .asText());
        Files.writeString(file.resolveSibling("maps-key"), "key");

        assertThat(pod.command()).isEqualTo("qonnect-signals");
        assertThat(pod.spec().at("/volumes/2/projected/sources/1/secret/name").asText())
                .isEqualTo("keys");
        assertThat(MetricSourceFileReader.read(file).orElseThrow())
                .extracting(MetricSource::name)
                .containsExactly("carbon");
    }

    @Test
    void keepsCredentialsOfSignalsAndControlApart() {
        List<JsonNode> objects = render(Map.of());
        assertThat(object(objects, "Deployment", "q-signals").toString())
                .contains("of-feed", "\"automountServiceAccountToken\":false")
                .doesNotContain("of-control");
        for (String other : List.of("q-lead", "q-streams")) {
            assertThat(object(objects, "Deployment", other).toString())
                    .contains("of-control")
                    .doesNotContain("of-feed", "\"keys\"");
        }
        assertThatThrownBy(() -> render(Map.of("signals.kafkaSecret", ""))).hasMessageContaining("acls feed");
    }

    @Test
    void restartsOnlySignalsWhenSourcesChange() {
        List<JsonNode> before = render(Map.of());
        assertThat(render(Map.of("signals.sources[0].zone", "SE")))
                .filteredOn(object -> !before.contains(object))
                .extracting(object -> object.path("kind").asText() + " "
                        + object.at("/metadata/name").asText())
                .containsExactlyInAnyOrder("ConfigMap q-signals", "Deployment q-signals");
    }
}
