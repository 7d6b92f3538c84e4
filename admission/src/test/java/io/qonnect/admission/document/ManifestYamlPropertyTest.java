package io.qonnect.admission.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that manifests are parsed to the same values as by a YAML 1.1 parser. */
class ManifestYamlPropertyTest {
    private static final String[] WORDS = {
        "yes",
        "No",
        "ON",
        "off",
        "true",
        "False",
        "null",
        "~",
        "nothing",
        "0",
        "-7",
        "+12",
        "0400",
        "0x1F",
        "0b101",
        "1_000",
        "3.0",
        "0.5",
        "-1.25",
        "1.5e+3",
        "12:30:45",
        "2026-10-01",
        "1.2.3",
        "100m",
        "1.5Gi",
        "a b",
        "a:b",
        "a#b",
        "é 🎉",
        "http://a/b?c=d",
        "'yes'",
        "'it''s'",
        "\"0400\"",
        "\"a\\tb\\u00e9\\n\"",
        "''",
        "'a # b: c'",
        "-a",
        "a-",
        "=",
        "<<a"
    };

    private final StringBuilder text = new StringBuilder();
    private final List<String> anchors = new ArrayList<>();
    private int objects;

    @Seeds(2000)
    void generatedTextsAreReadAsTheReferenceReadsThem(long seed) {
        Random random = new Random(seed);
        for (int documents = 1 + random.nextInt(2); documents > 0; documents--) {
            text.append("---\n");
            anchors.clear();
            object(random, 0, 0);
        }
        String spaced = text.toString();
        String saved = random.nextBoolean() ? spaced.stripTrailing() : spaced;
        saved = random.nextBoolean() ? saved.replace("\n", "\r\n") : saved;
        saved = random.nextBoolean() ? saved.replaceAll("(?m)^( *k[0-9]:) ", "$1\t") : saved;

        assertThat(read(saved)).as(saved).isEqualTo(whole(OlderYamlReader.read(spaced)));
    }

    /**
     * Checks that each YAML file under {@code examples} is parsed to the same values as by the YAML 1.1 reference
     * parser.
     */
    @Test
    void savedManifestsAreReadAsTheReferenceReadsThem() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("..", "examples"))) {
            List<Path> manifests = files.filter(file -> file.toString().endsWith(".yaml")
                            && !file.toString().contains("/templates/"))
                    .toList();
            assertThat(manifests).hasSizeGreaterThan(5);
            for (Path file : manifests) {
                String manifest = Files.readString(file);
                assertThat(read(manifest)).as(file.toString()).isEqualTo(whole(OlderYamlReader.read(manifest)));
            }
        }
    }

    private void object(Random random, int indent, int depth) {
        if (!anchors.isEmpty() && random.nextInt(4) == 0) {
            line(indent, "<<: *" + anchors.get(random.nextInt(anchors.size())));
        }
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            String key = "k" + i;
            switch (random.nextInt(depth > 3 ? 4 : 7)) {
                case 0 ->
                    line(
                            indent,
                            key + ": |" + (random.nextBoolean() ? "" : "-") + "\n" + " ".repeat(indent + 2)
                                    + "a: b # c\n");
                case 1 -> line(indent, key + ": >\n" + " ".repeat(indent + 2) + "a\n" + " ".repeat(indent + 2) + "b\n");
                case 2 -> line(indent, key + ": [" + flow(random) + ", {x: " + flow(random) + "}] # comment");
                case 3, 4 -> line(indent, key + ": " + WORDS[random.nextInt(WORDS.length)]);
                case 5 -> {
                    line(indent, key + ":" + (random.nextBoolean() ? "" : " # comment"));
                    for (int items = 1 + random.nextInt(3); items > 0; items--) {
                        line(indent, "- " + WORDS[random.nextInt(WORDS.length)]);
                    }
                }
                default -> {
                    String anchor = "m" + ++objects;
                    line(indent, key + ": &" + anchor);
                    object(random, indent + 2, depth + 1);
                    anchors.add(anchor);
                }
            }
        }
    }

    private static String flow(Random random) {
        String word = WORDS[random.nextInt(WORDS.length)];
        return word.contains("?") || word.equals("~") ? "x" : word;
    }

    private void line(int indent, String content) {
        text.append(" ".repeat(indent)).append(content);
        if (!content.endsWith("\n")) {
            text.append('\n');
        }
    }

    private static List<JsonNode> read(String manifests) {
        return whole(StrictDocumentParser.readAll(manifests.getBytes(StandardCharsets.UTF_8)).orElseThrow().stream()
                .map(LocatedValue::value)
                .toList());
    }

    private static List<JsonNode> whole(List<JsonNode> documents) {
        return documents.stream().map(ManifestYamlPropertyTest::whole).toList();
    }

    /** Normalizes a tree for comparison: unquoted words get their kubectl values, and all numbers become doubles. */
    private static JsonNode whole(JsonNode node) {
        if (node instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            object.properties().forEach(field -> copy.set(field.getKey(), whole(field.getValue())));
            return copy;
        }
        if (node instanceof ArrayNode list) {
            ArrayNode copy = list.arrayNode();
            list.forEach(item -> copy.add(whole(item)));
            return copy;
        }
        JsonNode value = node instanceof AmbiguousScalar word ? word.kubectlValue() : node;
        return value.isNumber() ? Json.mapper().getNodeFactory().numberNode(value.doubleValue()) : value;
    }
}
