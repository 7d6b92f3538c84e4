package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.fixture.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the published JSON schemas agree with the readers and the records. */
class SchemaTest {
    private static final Path CONTRACT = Path.of("..", "kb-topics");

    @ParameterizedTest
    @CsvSource({"cluster, cluster-registration", "placement, placement", "event, event"})
    void describesTheGoldenRecord(String schema, String golden) {
        assertThat(errors(schema, tree(CONTRACT.resolve("src/test/resources/golden/" + golden + ".json"))))
                .isEmpty();
    }

    @Test
    void describesTheReadingsOfTheManual() {
        String manual = new String(bytes(Path.of("../docs/reference/sources.md")), StandardCharsets.UTF_8);
        List<String> examples = Pattern.compile("```json\\n([^`]*)```")
                .matcher(manual)
                .results()
                .map(block -> block.group(1))
                .toList();

        assertThat(examples).hasSize(2).allSatisfy(example -> {
            assertThat(errors("reading", value(example))).isEmpty();
            assertThat(ReadingParser.read(Texts.bytes(example), Instant.parse("2026-05-04T09:00:00Z"))
                            .sentences())
                    .isEmpty();
        });
        assertThat(errors("reading", value("{cluster: a, metric: power.node, source: meter}")))
                .isNotEmpty();
    }

    @Test
    void describesTheApplicationsThatAreRead() {
        assertThat(errors("application", value(Texts.shop()))).isEmpty();
        assertThat(errors("application", value(Texts.minimal()))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-cost", "-performance"})
    void describesTheExamplesAsTheyArePublished(String variant) {
        Path folder = Path.of("..", "examples", "bookinfo");
        LocatedValue published = ManifestFileInliner.inline(
                        StrictDocumentParser.inspect(bytes(folder.resolve("application" + variant + ".yaml"))),
                        name -> Optional.of(bytes(folder.resolve(name))))
                .document()
                .orElseThrow();
        assertThat(errors("application", published.value())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "qos: {algorithm: Optimizer}",
                "qos: {weights: {energy: -1}}",
                "qos: {weights: {cost: 1, pricing: 1}}",
                "qos: {slos: []}",
                "rescheduling: {cooldown: 30}",
                "failover: {fencing: strict}",
                "failover: {failback: {}}",
                "colour: red"
            })
    void refusesWhatTheReaderRefuses(String spec) {
        JsonNode spoilt = value(Texts.minimal().replace("#spec", spec));
        assertThat(errors("application", spoilt)).isNotEmpty();
    }

    @Test
    void refusesABareNumberInARegistration() {
        assertThat(errors("cluster", value("{name: a, tier: fog, facts: {cost.node: \"3\"}}")))
                .singleElement()
                .asString()
                .contains("/facts/cost.node");
    }

    @Test
    void listsEveryObjectiveAndMetric() {
        JsonNode qos = tree(CONTRACT.resolve("schemas/application.schema.json")).at("/$defs/qos/properties");
        assertThat(Objective.byName().keySet())
                .allMatch(name -> qos.at("/weights/properties").has(name));
        assertThat(qos.at("/constraints/items/properties/metric/examples"))
                .extracting(JsonNode::asText)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Metric.values()).map(Metric::id).toList());
    }

    /** The schema must not reject a document that the reader accepts, because external users validate with it. */
    @Seeds(300)
    void acceptsEveryMutationThatTheReaderAccepts(long seed) {
        StringBuilder text = new StringBuilder(Texts.shop());
        Texts.mutate(text, new Random(seed));
        byte[] bytes = Texts.bytes(text.toString());
        if (ApplicationReader.read(bytes).isOk()) {
            JsonNode value = Texts.withoutNulls(
                    StrictDocumentParser.read(bytes).orElseThrow().value());
            assertThat(errors("application", value)).isEmpty();
        }
    }

    private static List<Error> errors(String schema, JsonNode value) {
        SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
        Schema loaded = registry.getSchema(tree(CONTRACT.resolve("schemas/" + schema + ".schema.json")));
        return loaded.validate(value);
    }

    private static JsonNode tree(Path file) {
        return StrictDocumentParser.read(bytes(file)).orElseThrow().value();
    }

    private static JsonNode value(String yaml) {
        return StrictDocumentParser.read(Texts.bytes(yaml)).orElseThrow().value();
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {clusters: 8, across: zone}                                       | {waves: [1, 25%, 100%], soak: 0}
        {clusters: All, overrides: [{matchLabels: {a: b}, replicas: 0}]}  | {soak: 1h30m, onFailure: Pause}
        {clusters: 9}             | {}
        {clusters: all}           | {}
        {clusters: 2, standby: 1} | {}
        {clusters: 2}             | {waves: [0%]}
        {clusters: 2}             | {waves: [{matchLabels: {ring: lab}}], maxFailures: 2%}
        {clusters: 2}             | {waves: [{ring: lab}]}
        {clusters: 2}             | {maxFailures: 101%}
        {clusters: 2}             | {waves: [101%]}
        {clusters: 2}             | {waves: ['2']}
        {clusters: 2}             | {soak: 5}
        """)
    void agreesWithTheReaderOnSpread(String spread, String rollout) {
        String text =
                Texts.minimal().replace("#component", "spread: " + spread).replace("#spec", "rollout: " + rollout);
        assertThat(errors("application", value(text)).isEmpty())
                .isEqualTo(ApplicationReader.read(Texts.bytes(text)).isOk());
    }
}
