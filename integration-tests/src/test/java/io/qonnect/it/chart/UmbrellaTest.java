package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.rights.AgentRights;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UmbrellaTest {
    private static final Map<String, String> IMAGES = Map.of(
            "control.image.repository",
            "registry.example.org/control",
            "agent.image.repository",
            "registry.example.org/agent");

    private static Chart chart;

    @BeforeAll
    static void assemble(@TempDir Path folder) throws IOException {
        chart = Chart.assembleUmbrella(folder);
    }

    private static List<JsonNode> render(Map<String, String> more) {
        Map<String, String> values = new HashMap<>(IMAGES);
        values.putAll(more);
        return chart.render("qonnect", AgentRights.NAMESPACE, values);
    }

    private static List<String> objects(Map<String, String> more) {
        return render(more).stream()
                .map(object -> object.path("kind").asText() + " "
                        + object.at("/metadata/name").asText())
                .toList();
    }

    @Test
    void lintFindsNothing() {
        var found = chart.lint();
        assertThat(found.isFailed()).as(found.getMessages().toString()).isFalse();
    }

    @Test
    void hasAWholeFederation() {
        assertThat(objects(Map.of()))
                .contains(
                        "StatefulSet qonnect-kafka",
                        "StatefulSet qonnect-etcd",
                        "NetworkPolicy qonnect-kafka",
                        "NetworkPolicy qonnect-etcd",
                        "Deployment qonnect-lead",
                        "Deployment qonnect-streams",
                        "Deployment qonnect-agent",
                        "Job qonnect-join");
    }

    @Test
    void omitsWhatIsSwitchedOff() {
        assertThat(objects(Map.of("kafka.enabled", "false", "etcd.enabled", "false", "agent.enabled", "false")))
                .isNotEmpty()
                .allMatch(object -> object.endsWith("-lead") || object.endsWith("-streams"));
    }

    @Test
    void namesMissingValueWithItsPrefix() {
        assertThatThrownBy(() -> render(Map.of("control.image.repository", "")))
                .hasMessageContaining("--set control.image.repository=");
    }

    @Test
    void declaresTopicsAndUsersForStrimzi() {
        List<String> objects = objects(Map.of(
                "kafka.strimzi",
                "true",
                "strimzi.topics",
                "true",
                "strimzi.users",
                "true",
                "strimzi.members[0]",
                "edge-7"));
        assertThat(objects)
                .contains("Kafka qonnect", "KafkaUser qonnect-control", "KafkaUser local", "KafkaUser edge-7")
                .containsAll(Stream.of(Topics.shared(), Topics.ofCluster("local"), Topics.ofCluster("edge-7"))
                        .flatMap(List::stream)
                        .map(topic -> "KafkaTopic " + topic.name())
                        .toList())
                .doesNotContain("StatefulSet qonnect-kafka");
    }
}
