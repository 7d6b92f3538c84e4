package io.qonnect.kb.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailureCauseTest {
    private static final String BLAME = "front in a failed by the move: not Available";

    private static FailureCause causeOf(String sentence, Map<String, Map<String, FailureCause>> recorded)
            throws UnreadableRecordException {
        Decision written = new DecisionBuilder()
                .from(Bookinfo.decision())
                .failures(Map.of("back", Map.of("b", sentence)))
                .failureCauses(recorded)
                .build();
        return Json.read(Json.bytes(written), Decision.class)
                .failuresWithCauses()
                .getOrDefault("back", Map.of())
                .values()
                .iterator()
                .next()
                .cause();
    }

    @Test
    void sentencesOfReleasedDecisionsGiveTheirCauses() throws UnreadableRecordException {
        assertThat(causeOf(BLAME, Map.of())).isEqualTo(FailureCause.ofCaller("front", "a"));
        assertThat(causeOf("KindNotServed in b: the cluster does not serve Widget of example.org/v1.", Map.of()))
                .isEqualTo(FailureCause.ofMissingKind("Widget of example.org/v1"));
        assertThat(causeOf("not Available in b after 120 s", Map.of())).isEqualTo(FailureCause.OWN);
    }

    @Test
    void aRecordedCauseCountsWhateverTheSentenceSays() throws UnreadableRecordException {
        assertThat(causeOf(BLAME, Map.of("back", Map.of("b", FailureCause.OWN))))
                .isEqualTo(FailureCause.OWN);
    }
}
