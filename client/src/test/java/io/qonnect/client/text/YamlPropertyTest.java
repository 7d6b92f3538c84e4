package io.qonnect.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.AmbiguousScalarDetector;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** YAML output must parse to the same value, since users edit and apply it. */
class YamlPropertyTest {
    private static final String[] PIECES = {
        "a",
        "no",
        "true",
        "NULL",
        "~",
        " ",
        "  ",
        "0",
        "1",
        "7",
        "+",
        "-",
        ".",
        "_",
        "e",
        "x",
        "o",
        "inf",
        ":",
        ": ",
        "#",
        " #",
        "'",
        "\"",
        "\\",
        "\n",
        "\n\n",
        "\n ",
        "\t",
        "\r",
        "&",
        "*",
        "!",
        "|",
        ">",
        "%",
        "@",
        "`",
        "?",
        "- ",
        ",",
        "[",
        "]",
        "{",
        "}",
        "<<",
        "=",
        "---",
        "...",
        "$",
        "${store.address}",
        "é",
        "😀",
        "\u0007",
        "\u0085",
        "\u00a0",
        "\u2028",
        "\uFEFF",
        "word ".repeat(30),
        "x".repeat(130)
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "~", "null", "Null", "NULL", "true", "True", "TRUE", "false", "False", "FALSE", "1", "+1", "-1",
                        "007",
                "0o7", "0x1F", "1.", ".5", "+1.5E3", ".inf", "-.Inf", ".NAN", "<<", "=", "no", "Yes", "on", "y",
                        "12:30",
                "1_000", "2026-10-01"
            })
    void quotesAmbiguousText(String text) {
        String yaml = isTheSameAgain(Json.mapper().createObjectNode().put(text, text));
        assertThat(AmbiguousScalarDetector.warnings(yaml.getBytes(StandardCharsets.UTF_8), "shown"))
                .isEmpty();
    }

    @Seeds(1000)
    void parsesToTheSameValue(long seed) {
        Random random = new Random(seed);
        ObjectNode document = Json.mapper().createObjectNode();
        document.put(text(random), text(random))
                .putArray("args")
                .add(text(random))
                .add(text(random));
        document.putObject("data").put(text(random), text(random));
        document.put("whole", random.nextLong() >> random.nextInt(64)).put("share", random.nextGaussian());
        document.put("true", random.nextBoolean()).putNull("none");
        isTheSameAgain(document);
    }

    private static String isTheSameAgain(JsonNode document) {
        String yaml = DisplayFormatter.yaml(document);
        var read = StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8));
        assertThat(read.sentences()).as(yaml).isEmpty();
        assertThat(read.orElseThrow().value().toString()).as(yaml).isEqualTo(document.toString());
        return yaml;
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            text.append(PIECES[random.nextInt(PIECES.length)]);
        }
        return text.toString();
    }
}
