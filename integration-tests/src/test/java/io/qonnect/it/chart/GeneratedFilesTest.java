package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.strimzi.StrimziUserGenerator;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the generated files of the charts current. {@code -Dqonnect.golden=write} writes them again. */
class GeneratedFilesTest {
    private static final String GENERATED = "<!-- generated from values.yaml from here on -->\n";
    private static final String MEMBER = "member-name";
    private static final Pattern VALUE = Pattern.compile("( *)(\\w+):(?: (.*))?");

    @ParameterizedTest
    @ValueSource(strings = {"qonnect", "qonnect-agent", "qonnect-control"})
    void readmeListsAllValues(String chart) throws IOException {
        Path readme = Path.of("../charts", chart, "README.md");
        String text = Files.readString(readme);
        assertCurrent(
                readme,
                text.substring(0, text.indexOf(GENERATED))
                        + GENERATED
                        + table(Files.readAllLines(readme.resolveSibling("values.yaml"))));
    }

    /**
     * Returns a Markdown table with a row for each value and each commented group. The description is the comment above
     * the key.
     */
    private static String table(List<String> lines) {
        StringBuilder table = new StringBuilder("\n| value | default | meaning |\n|---|---|---|\n");
        List<String> path = new ArrayList<>();
        List<String> comment = new ArrayList<>();
        for (String line : lines) {
            Matcher value = VALUE.matcher(line);
            if (line.strip().startsWith("# ")) {
                comment.add(line.strip().substring(2));
            } else if (value.matches()) {
                path.subList(value.group(1).length() / 2, path.size()).clear();
                path.add(value.group(2));
                if (value.group(3) != null || !comment.isEmpty()) {
                    table.append("| `%s` | %s | %s |\n"
                            .formatted(
                                    String.join(".", path),
                                    value.group(3) == null ? "" : "`" + value.group(3) + "`",
                                    String.join(" ", comment).replace("|", "\\|")));
                }
                comment.clear();
            }
        }
        return table.toString();
    }

    @Test
    void strimziObjectsMatchTopicsAndRights() throws IOException {
        Map<String, Object> content = new TreeMap<>(Map.of(
                "topics", topics(Topics.shared()),
                "memberTopics", topics(Topics.ofCluster(MEMBER)),
                "users",
                        new TreeMap<>(Map.of(
                                "qonnect-control",
                                acls(KafkaAcls.Role.control),
                                "qonnect-feed",
                                acls(KafkaAcls.Role.feed),
                                "qonnect-gateway",
                                acls(KafkaAcls.Role.gateway),
                                "qonnect-operator",
                                acls(KafkaAcls.Role.operator))),
                "memberUsers", Map.of(MEMBER, acls(KafkaAcls.Role.agent))));
        assertCurrent(
                Chart.UMBRELLA.folder().resolve("files/kafka.json"),
                Json.mapper().valueToTree(content).toPrettyString() + "\n");
    }

    @Test
    void agentChartHasTheKamelets() throws IOException {
        List<String> kamelets = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../routes/kamelets/src/main/resources/kamelets"))) {
            for (Path file : files.sorted().toList()) {
                kamelets.add(Files.readString(file));
            }
        }
        assertCurrent(
                Path.of("../charts/qonnect-agent/files/kamelets.yaml"),
                "# Generated from routes/kamelets by GeneratedFilesTest.\n" + String.join("---\n", kamelets));
    }

    @Test
    void definitionOfTheResourceFollowsTheSchema() throws IOException {
        assertCurrent(Chart.CONTROL.folder().resolve("files/application-crd.yaml"), ResourceDefinition.yaml());
    }

    private record Topic(String name, int partitions, Map<String, String> config) {}

    private static List<Topic> topics(List<TopicSpec> specs) {
        return specs.stream()
                .map(spec -> new Topic(spec.name(), spec.partitions(), new TreeMap<>(spec.config())))
                .toList();
    }

    private static JsonNode acls(KafkaAcls.Role role) {
        List<KafkaAcls.AclRule> rules = KafkaAcls.of(role, MEMBER);
        String user = StrimziUserGenerator.yaml(
                        role.checksBrokers() ? KafkaAcls.withBrokerSettings(rules) : rules, "User:any", "any")
                .orElseThrow();
        return StrictDocumentParser.readAll(user.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .get(0)
                .value()
                .at("/spec/authorization/acls");
    }

    private static void assertCurrent(Path file, String wanted) throws IOException {
        if ("write".equals(System.getProperty("qonnect.golden"))) {
            Files.writeString(file, wanted);
        }
        assertThat(file).as("run this test with -Dqonnect.golden=write").hasContent(wanted);
    }
}
