package io.qonnect.admission.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmbiguousScalarDetectorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        no         | false
        On         | true
        1_000      | 1000
        """)
    void saysWhatKubectlReadsOtherwise(String word, String meaning) {
        assertThat(remarks("a: 1\nb: [x, " + word + "]\n"))
                .containsExactly(
                        "app.yaml, line 2: " + word + " is " + meaning
                                + ", as for kubectl, except where Kubernetes wants text. Put it in quotes if you mean the text.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'no'",
                "12:30:45",
                "2026-10-01",
                "\"12:30\"",
                "nothing",
                "true",
                "1000",
                "1.5Gi",
                "10:80:x",
                "a: [",
                "192.168.0.1",
                "registry:5000"
            })
    void saysNothingOfWhatIsClear(String value) {
        assertThat(remarks("a: " + value + "\n")).isEmpty();
    }

    @Test
    void saysOnlyTheFirstOfMany() {
        assertThat(remarks("- no\n".repeat(1000))).hasSize(10);
    }

    private static List<String> remarks(String text) {
        return AmbiguousScalarDetector.warnings(text.getBytes(StandardCharsets.UTF_8), "app.yaml");
    }

    /**
     * An emoji at the end of the parser's default buffer of 1,024 characters must be read correctly, although a refill
     * there would split its surrogate pair.
     */
    @ParameterizedTest
    @ValueSource(ints = {1019, 1020, 1021, 1022})
    void readsAnEmojiAtTheEndOfTheParsersBuffer(int letters) {
        assertThat(remarks("a: " + "x".repeat(letters) + "\uD83D\uDE00\nb: no\n"))
                .hasSize(1);
    }

    @Test
    void readsATabAfterAColon() {
        assertThat(remarks("a:\tno\n")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0b101", "0X1F", "-0x1F", "1_0.5"})
    void quotesWhatKubectlReadsAsNumber(String word) {
        assertThat(AmbiguousScalarDetector.isSafeUnquoted(word)).isFalse();
    }
}
