package io.qonnect.admission.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.Random;

class StrictReaderPropertyTest {
    private static final String[] PIECES = {
        "a",
        "b: ",
        "- ",
        "? ",
        ": ",
        "[",
        "]",
        "{",
        "}",
        ",",
        "\n",
        "\n  ",
        "\t",
        "'",
        "\"",
        "\\",
        "\\u00",
        "&x ",
        "*x",
        "!t ",
        "<<: ",
        "|\n",
        ">-\n",
        "#",
        "%YAML 1.2\n",
        "---\n",
        "...\n",
        "0",
        "-1",
        "1e9",
        ".inf",
        "0o7",
        "~",
        "true",
        "😀",
        "é",
        "\u2028",
        "\u0085",
        "\u0000",
        "\u0007",
        "\uFEFF",
        "x".repeat(1030),
        "@",
        "`"
    };

    @Seeds(2000)
    void answersAnythingWithAValueOrWithSentences(long seed) {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(40); i >= 0; i--) {
            text.append(PIECES[random.nextInt(PIECES.length)]);
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        if (random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        ReadResult<LocatedValue> read = StrictDocumentParser.read(bytes);
        assertThat(read.isOk()).isEqualTo(read.problems().isEmpty());
        assertThat(read.problems())
                .hasSizeLessThanOrEqualTo(ProblemCollector.MAX_PROBLEMS)
                .allSatisfy(p -> assertThat(p.sentence())
                        .endsWith(".")
                        .doesNotContain("java.", "Exception")
                        .doesNotContainPattern("\\p{Cntrl}"));
    }

    /** Any JSON that QONNECT writes must be read back with the same values. */
    @Seeds(300)
    void readsEveryJsonAsJacksonDoes(long seed) throws UnreadableRecordException {
        byte[] json = Json.bytes(value(new Random(seed), 0));
        JsonNode read = StrictDocumentParser.read(
                        ("[" + new String(json, StandardCharsets.UTF_8) + "]").getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value()
                .get(0);
        assertThat(read).isEqualTo(Json.read(json, JsonNode.class));
    }

    private static JsonNode value(Random random, int depth) {
        var nodes = Json.mapper().getNodeFactory();
        return switch (depth > 4 ? random.nextInt(5) : random.nextInt(7)) {
            case 0 -> nodes.numberNode(random.nextLong());
            case 1 -> nodes.numberNode(random.nextDouble() * random.nextInt());
            case 2 -> nodes.booleanNode(random.nextBoolean());
            case 3 -> nodes.textNode("a\t\"\\/\u0001😀 é~".repeat(random.nextInt(3)));
            case 4 -> nodes.textNode(Integer.toString(random.nextInt()));
            case 5 -> {
                var list = nodes.arrayNode();
                for (int i = random.nextInt(4); i > 0; i--) {
                    list.add(value(random, depth + 1));
                }
                yield list;
            }
            default -> {
                var object = nodes.objectNode();
                for (int i = random.nextInt(4); i > 0; i--) {
                    object.set("k" + random.nextInt() + "\n: ", value(random, depth + 1));
                }
                yield object;
            }
        };
    }
}
