package io.qonnect.routes.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScoreSheetBatcherTest {
    private static final long QUIET = ScoreSheetBatcher.QUIET.toNanos();

    private final ScoreSheetBatcher batcher = new ScoreSheetBatcher();

    @Test
    void releasesSheetsTogetherOnceNoMoreArrive() {
        batcher.add(sheet("shop"), 0);
        batcher.add(sheet("blog"), QUIET - 1);

        assertThat(batcher.takeDue(QUIET)).isEmpty();
        assertThat(batcher.takeDue(2 * QUIET)).containsExactly(sheet("shop"), sheet("blog"));
        assertThat(batcher.dueAt()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void endsABatchAlthoughSheetsKeepArriving() {
        long longest = ScoreSheetBatcher.MAX_DURATION.toNanos();
        for (long nanos = 0; nanos < longest; nanos += QUIET / 2) {
            batcher.add(sheet("shop"), nanos);
        }

        assertThat(batcher.dueAt()).isEqualTo(longest);
    }

    private static LeadLoopMessage.CoreInput sheet(String application) {
        ScoreSheet sheet = TestRecords.sheet(AppKey.parse(application), 1, 7, RankingAlgorithm.Borda, false, List.of());
        return new LeadLoopMessage.CoreInput(InputArrival.untraced(0, Instant.EPOCH), new LeadInput.SheetRead(sheet));
    }
}
