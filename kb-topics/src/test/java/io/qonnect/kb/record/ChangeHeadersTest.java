package io.qonnect.kb.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.junit.jupiter.api.Test;

class ChangeHeadersTest {
    private final Headers headers = new org.apache.kafka.common.header.internals.RecordHeaders();

    @Test
    void readsWhatWasWritten() {
        assertThat(RecordHeaders.change(headers)).isEqualTo(ChangeHeaders.NONE);
        ChangeHeaders change = ChangeHeaders.by("Zo\u00eb <ops@example.com>").expecting(ExpectedGeneration.of(7));
        RecordHeaders.addTo(headers, change.byName());
        assertThat(RecordHeaders.change(headers)).isEqualTo(change);
    }

    @Test
    void keepsAnAuthorOnOneLineWithoutControlCharacters() {
        assertThat(AuthorNameSanitizer.of("a\nb\u001b[2J")).isEqualTo("a\\u000ab\\u001b[2J");
        assertThat(AuthorNameSanitizer.of(" \t")).isNull();
    }

    @Test
    void boundsAnAuthorOnce() {
        for (String unit : List.of("x", "x\0", "\ud83d\ude00")) {
            headers.add(ChangeHeaders.AUTHOR, unit.repeat(100_000).getBytes(UTF_8));
            String author = Objects.requireNonNull(RecordHeaders.change(headers).author());
            assertThat(author.codePoints().count()).isEqualTo(AuthorNameSanitizer.MAX_LENGTH);
            assertThat(author).endsWith("...").isEqualTo(AuthorNameSanitizer.of(author));
        }
    }

    /**
     * An expected-generation header without a value must count as invalid. Ignoring the header would let the record
     * replace any generation.
     */
    @Test
    void takesAConditionWithoutValueForAWrongOne() {
        headers.add(ChangeHeaders.EXPECTED_GENERATION, null);
        ExpectedGeneration expected =
                Objects.requireNonNull(RecordHeaders.change(headers).expected());
        assertThat(expected.isValid()).isFalse();
        assertThat(expected.isMetBy(null, false)).isFalse();
    }
}
