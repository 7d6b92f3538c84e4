package io.qonnect.admission.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that manifest files are parsed as kubectl parses them. The expected results come from kubectl's own parser
 * (apimachinery 0.37.2).
 */
class ManifestYamlTest {
    /** In these test inputs, backslash escapes represent a line break, a tab and a byte order mark. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '→',
            quoteCharacter = '^',
            value = {
                "a: &x {b: 1}\\nc: *x → {\"a\":{\"b\":1},\"c\":{\"b\":1}}",
                "a: &x {b: 1}\\nc:\\n  <<: *x\\n  d: 2 → {\"a\":{\"b\":1},\"c\":{\"b\":1,\"d\":2}}",
                "a: &x {b: 1}\\nc:\\n  <<: *x\\n  b: 2 → {\"a\":{\"b\":1},\"c\":{\"b\":2}}",
                "a: &x {b: 1}\\nc:\\n  b: 2\\n  <<: *x → {\"a\":{\"b\":1},\"c\":{\"b\":1}}",
                "a: &x {b: 1}\\n"
                        + "c: &z {b: 2, d: 3}\\n"
                        + "e: {<<: [*x, *z]} → {\"a\":{\"b\":1},\"c\":{\"b\":2,\"d\":3},\"e\":{\"b\":1,\"d\":3}}",
                "a: &x {b: 1}\\nc:\\n  <<: *x\\n  <<: {d: 2} → {\"a\":{\"b\":1},\"c\":{\"b\":1,\"d\":2}}",
                "a: &x 1\\nb: &x 2\\nc: *x → {\"a\":1,\"b\":2,\"c\":2}",
                "&k a: 1\\nb: {*k : 2} → {\"a\":1,\"b\":{\"a\":2}}",
                "\"<<\": {b: 1} → {\"<<\":{\"b\":1}}",
                "a: !!str 5 → {\"a\":\"5\"}",
                "a: |\\n  x → {\"a\":\"x\\n\"}",
                "a: >\\n  x → {\"a\":\"x\\n\"}",
                "a: |+\\n  x → {\"a\":\"x\\n\"}",
                "a: |-\\n  x → {\"a\":\"x\"}",
                "a:\\t\\n  b: c → {\"a\":{\"b\":\"c\"}}",
                "a:\\tb\\t# c → {\"a\":\"b\"}",
                "a: &x\\tb → {\"a\":\"b\"}",
                "a: |\\t\\n  x\\ty\\n  \\tz\\n → {\"a\":\"x\\ty\\n\\tz\\n\"}",
                "a: 'b\\tc'\\nd: \"e\\tf\"\\ng: h\\ti → {\"a\":\"b\\tc\",\"d\":\"e\\tf\",\"g\":\"h\\ti\"}",
                "{\"a\":\\t1}\\n{\"b\":2} → {\"a\":1} {\"b\":2}",
                "{\"a\":1}\\n---\\n{\"b\":2} → {\"a\":1} {\"b\":2}",
                "{\"a\":1}\\n---\\nb: 2 → {\"a\":1} {\"b\":2}",
                "\\uFEFFa: 1\\n---\\n\\uFEFFb: 2 → {\"a\":1} {\"b\":2}",
                "a: 3.0\\nb: 1e3\\nc: 0.5 → {\"a\":3,\"b\":1000,\"c\":0.5}",
                "a: 1e400\\nb: 12:30\\nc: 2026-10-01 → {\"a\":\"1e400\",\"b\":\"12:30\",\"c\":\"2026-10-01\"}",
            })
    void givesTheSameObjectsAsKubectl(String text, String objects) {
        assertThat(read(text)).isEqualTo(objects.replace("\\\\", "\\"));
    }

    @ParameterizedTest
    @CsvSource({
        "yes, true, true",
        "Off, false, true",
        "y, true, true",
        "1_000, 1000, true",
        "0b101, 5, true",
        "0400, 256, false",
        "-012, -10, false",
        "08, 8, false"
    })
    void keepsBothMeaningsOfAWord(String word, String older, boolean isText) {
        JsonNode value = all("a: " + word).get(0).value().get("a");
        assertThat(value).isInstanceOfSatisfying(AmbiguousScalar.class, unquoted -> {
            assertThat(unquoted.kubectlValue()).hasToString(older);
            assertThat(unquoted.isText()).isEqualTo(isText);
            assertThat(unquoted.textValue()).isEqualTo(word);
        });
    }

    /**
     * These field names must be refused, because kubectl changes them to "true", "511", "1.1" and "1000", and rejects
     * null as a name.
     */
    @ParameterizedTest
    @ValueSource(strings = {"on", "y", "0777", "1.10", "1_000", "null", "~"})
    void refusesNamesOfFieldsThatKubectlWouldChange(String name) {
        assertThat(problem(name + ": a"))
                .startsWith("line 1, column 1: ")
                .endsWith("Write \"" + name + "\" with its quotes.");
        assertThat(read("\"" + name + "\": a")).isEqualTo("{\"" + name + "\":\"a\"}");
    }

    /**
     * These inputs must be refused as ambiguous: kubectl reads the strings "fe80::" and "a:", whereas YAML 1.2 reads
     * fields without a value.
     */
    @ParameterizedTest
    @ValueSource(strings = {"a: [fe80::]", "a: [fe80::, b]", "{a:}"})
    void refusesAColonThatMayBelongToAWord(String text) {
        assertThat(problem(text))
                .contains("ends with a colon right before")
                .endsWith("Quote the word, or write a space behind the colon.");
        assertThat(read("a: [b: ]")).isEqualTo("{\"a\":[{\"b\":null}]}");
    }

    @Test
    void refusesAliasesThatNameNothingOrThemselves() {
        assertThat(problem("a: *x"))
                .contains("holds the alias \"*x\"; it must name an anchor of a value that is complete");
        assertThat(problem("a: &x [*x]")).contains("it must name an anchor of a value that is complete");
        assertThat(problem("a: &x 1\nb: {<<: *x}")).contains("only the fields of objects can be merged");
    }

    @Test
    void countsAliasesAsWhatTheyStandFor() {
        String wide = "a: &a [" + "x,".repeat(1_000) + "]\nb: [" + "*a,".repeat(25) + "]";
        assertThat(problem(wide)).contains("at most 25000 values are read");
        String long_ = "a: &a " + "x".repeat(100_000) + "\nb: [" + "*a,".repeat(11) + "]";
        assertThat(problem(long_)).contains("is too long once its aliases are written out");
        String deep = "a: &a " + "[".repeat(20) + "]".repeat(20) + "\nb: " + "[".repeat(12) + "*a" + "]".repeat(12);
        assertThat(problem(deep)).contains("is nested deeper than 32 levels");
    }

    @Test
    void saysWhereAnAliasedValueIsWritten() {
        LocatedValue c = all("a: &x\n  b: 1\nc: *x").get(0).field("c").orElseThrow();
        assertThat(c.line()).isEqualTo(3);
        assertThat(c.field("b").orElseThrow().line()).isEqualTo(2);
        assertThat(c.field("b").orElseThrow().path()).isEqualTo("c.b");
    }

    @Test
    void readsWhatPowerShellWrites() {
        String text = "a: é\r\n---\r\nb: 🎉\r\n";
        for (var charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE, StandardCharsets.UTF_8)) {
            assertThat(read(StrictDocumentParser.readAll(("\uFEFF" + text).getBytes(charset))
                            .orElseThrow()))
                    .isEqualTo("{\"a\":\"é\"} {\"b\":\"🎉\"}");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:\n\t- b", "a: b\n\tc: d", "a: |\n\tx"})
    void refusesTabsThatIndentAsKubectlDoes(String text) {
        assertThat(StrictDocumentParser.readAll(text.getBytes(StandardCharsets.UTF_8))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.YAML_SYNTAX);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: \"x\u0085y\"", "a: |\n  x\u0085  y", "a: x \u2028  y", "a: >\n  🎉\u2029\n  y"})
    void refusesLineBreaksThatOnlyKubectlKnows(String text) {
        assertThat(problem(text)).contains("kubectl takes it for a line break").endsWith("in double quotes.");
        assertThat(read("a: \"x\u2028y \\u0085 \"")).isEqualTo("{\"a\":\"x\u2028y \u0085 \"}");
    }

    @Test
    void namesCausesThatAreHardToSee() {
        assertThat(problem("a:\u00a0b\nc: d")).endsWith("Write a space for U+00A0, which only looks like one.");
        assertThat(problem("a:\n\tb: c")).endsWith("Indent with spaces.");
        assertThat(problem("```yaml\na: b\n```")).contains("a code fence of Markdown");
        assertThat(problem("a: b\nc: \u001b[0m"))
                .startsWith("line 2, column 4:")
                .contains("U+001B");
    }

    @Test
    void keepsTheEndOfALongFileName() {
        Problem problem = StrictDocumentParser.readAll(bytes("[")).problems().get(0);
        assertThat(problem.withFile("folder/".repeat(50) + "web.yaml").sentence())
                .contains("folder/web.yaml, line ");
    }

    @Test
    void readsFilesOfManyDocuments() {
        byte[] powerShell = ("\uFEFF" + "---\r\na: 1\r\n".repeat(300)).getBytes(StandardCharsets.UTF_16LE);
        assertThat(StrictDocumentParser.readFile(powerShell).orElseThrow()).hasSize(300);
        assertThat(StrictDocumentParser.readFile(bytes("{\"a\": 1}\n".repeat(300)))
                        .orElseThrow())
                .hasSize(300);
    }

    @Test
    void limitsAliasesOfAllDocumentsTogether() {
        String document = "---\na: &a " + "x".repeat(1_000) + "\nb: [" + "*a,".repeat(300) + "]\n";
        assertThat(StrictDocumentParser.readFile(bytes(document.repeat(400))).sentences())
                .singleElement()
                .asString()
                .contains("is more than ", " bytes long as JSON");
    }

    private static String read(String text) {
        return read(all(text));
    }

    private static String read(List<LocatedValue> documents) {
        return documents.stream().map(d -> d.value().toString()).collect(Collectors.joining(" "));
    }

    private static List<LocatedValue> all(String text) {
        return StrictDocumentParser.readAll(bytes(text)).orElseThrow();
    }

    private static String problem(String text) {
        List<Problem> problems = StrictDocumentParser.readAll(bytes(text)).problems();
        assertThat(problems).hasSize(1);
        return problems.get(0).sentence();
    }

    private static byte[] bytes(String text) {
        return text.replace("\\n", "\n")
                .replace("\\t", "\t")
                .replace("\\uFEFF", "\uFEFF")
                .getBytes(StandardCharsets.UTF_8);
    }
}
