package io.qonnect.streams.hurt;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.fixture.BadInput;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.streams.core.StreamEffect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that every invalid record becomes a dead letter with the code that {@code docs/reference/errors.md} lists.
 * {@code -Dqonnect.golden=write} regenerates that page.
 */
class BadRecordTest {
    private static final Path TABLE = Path.of("..", "docs", "reference", "errors.md");
    private static final int MOST_LETTER_BYTES = 200_000;

    static List<BadRecord> records() {
        return BadRecords.all();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("records")
    void endsWithItsCode(BadRecord bad) {
        List<StreamEffect> effects = bad.read().get();
        assertThat(BadRecord.code(effects)).as(effects.toString()).isEqualTo(bad.code());
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.WriteDeadLetter refuse) {
                assertThat(Json.bytes(refuse.letter())).hasSizeLessThan(MOST_LETTER_BYTES);
                assertThat(refuse.letter().problems()).allSatisfy(BadRecordTest::isFitToBeShown);
            }
            if (effect instanceof StreamEffect.EmitEvent tell) {
                isFitToBeShown(tell.message());
                assertThat(tell.severity()).isNotEqualTo(Event.Severity.UNKNOWN);
            }
        }
    }

    private static void isFitToBeShown(String sentence) {
        assertThat(sentence).doesNotContainPattern("\\p{Cntrl}").doesNotContain("java.lang", "Exception");
    }

    @Test
    void everyCodeIsDeclared() {
        assertThat(records().stream().map(BadRecord::code).filter(code -> !code.equals(BadInput.TAKEN)))
                .isSubsetOf(ErrorCodesPage.codes());
    }

    @Test
    void pageMatchesDeclaredCodes() throws IOException {
        String table = ErrorCodesPage.text();
        if ("write".equals(System.getProperty("qonnect.golden"))) {
            Files.writeString(TABLE, table);
        }
        assertThat(Files.readString(TABLE))
                .as("docs/reference/errors.md; write it again with ./mvnw -pl streams -am test -Dtest=BadRecordTest"
                        + " -Dsurefire.failIfNoSpecifiedTests=false -Dqonnect.golden=write")
                .isEqualTo(table);
    }
}
