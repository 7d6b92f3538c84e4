package io.qonnect.cli.jsonpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonPathTemplateTest {
    private static final JsonNode LIST =
            Json.tryRead("""
            {"kind": "List", "items": [
              {"name": "a", "cpu": 4, "up": true, "labels": {"example.org/team": "retail"}},
              {"name": "b", "cpu": 16, "up": false},
              {"name": "c) }", "cpu": 8, "up": true}]}""".getBytes(StandardCharsets.UTF_8), JsonNode.class).orElseThrow();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kind is {.kind}                                | kind is List
            {$['kind']}                                    | List
            {.items[1]}                                    | {"name":"b","cpu":16,"up":false}
            {.items[*].cpu}                                | 4 16 8
            {.items[-1].cpu}                               | 8
            {.items[0:2].name}                             | a b
            {.items[::2].cpu}                              | 4 8
            {.items[-2:].cpu}                              | 16 8
            {.items[0]['name', 'cpu']}                     | a 4
            {..cpu}                                        | 4 16 8
            {.items[0].labels.*}                           | retail
            {.items[*].labels.example\\.org/team}          | retail
            {.items[?(@.cpu > 4)].cpu}                     | 16 8
            {.items[?(@.name=="c) }")].cpu}                | 8
            {.items[?(@.up!=true)].name}                   | b
            {.items[?(@.labels)].name}                     | a
            {range .items[:2]}{.name}{"="}{.cpu};{end}!    | a=4;b=16;!
            {range .items[:2].name}{@}{$.kind}{end}        | aListbList
            <{.nothing}{.items[9]}{.kind[0]}>              | <>
            """)
    void printsWhatKubectlPrints(String template, String expected) {
        assertThat(new JsonPathTemplate(template, TextLimit.NONE).render(LIST)).isEqualTo(expected);
    }

    @Test
    void translatesEscapesInStrings() {
        assertThat(new JsonPathTemplate("{range .items[:2]}{.name}{\"\\t\"}{.cpu}{'\\n'}{end}", TextLimit.NONE)
                        .render(LIST))
                .isEqualTo("a\t4\nb\t16\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{.items",
                "{end}",
                "{.items[}",
                "{.items[a]}",
                "{.items[::0]}",
                "{.items[?(@.a=1)]}",
                "{.items[?(@.a==b)]}",
                "{\"\\q\"}",
                "{.a b}",
                "{.items[99999999999]}"
            })
    void refusesWhatIsNoTemplate(String template) {
        assertThatThrownBy(() -> new JsonPathTemplate(template, TextLimit.NONE))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("{.items[*].metadata.name}");
    }

    @Test
    void refusesOversizedTemplates() {
        for (String template : List.of(
                "{range .}".repeat(400),
                "{" + ".a".repeat(2000) + "}",
                "x".repeat(100_000),
                "{[?(" + "'a'b".repeat(1000) + ")]}")) {
            assertThatThrownBy(() -> new JsonPathTemplate(template, TextLimit.NONE))
                    .isInstanceOf(RequestFailed.class);
        }
    }

    @Test
    void printsCustomColumns() {
        assertThat(new CustomColumns("CPU:.cpu,TEAM:labels.*").table(LIST).text())
                .isEqualTo("CPU   TEAM\n4     retail\n16    <none>\n8     <none>\n");
    }
}
