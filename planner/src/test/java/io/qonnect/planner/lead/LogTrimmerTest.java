package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionFold;
import io.qonnect.kb.event.Event;
import io.qonnect.planner.leadership.Leadership.Phase;
import io.qonnect.planner.trimming.TrimLimits;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogTrimmerTest {
    private final LeadFixture stage =
            new LeadFixture(Settings.fast("qonnect", "lead-1").withTrim(new TrimLimits(20, 4)));
    private long epoch = 5;

    /** One decision, followed by terms without any. The log grows without a newer record of the application. */
    @BeforeEach
    void aLongLog() {
        stage.cluster("a");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        while (stage.log.size() <= 21) {
            stage.endTerm();
            stage.lead(++epoch, "term-" + epoch);
        }
    }

    private void refreshAndTrim() {
        stage.give(new Input.LogStart(0));
        stage.drain();
        stage.drain();
    }

    @Test
    void refreshesDecisionsBeforeTrim() {
        Decision before = stage.decision();
        refreshAndTrim();

        Decision refresh = stage.decision();
        assertThat(refresh.kind()).isEqualTo(Decision.Kind.Refresh);
        assertThat(refresh.stamp().isAbove(before.stamp())).isTrue();
        assertThat(refresh.copies()).isEqualTo(before.copies());
        assertThat(refresh.choices()).isEqualTo(before.choices());
        assertThat(refresh.trigger()).isEqualTo(before.trigger());
        assertThat(refresh.cited()).isEqualTo(before.cited());
        assertThat(stage.trims).hasSize(1);
        assertThat(left(stage.trims.get(0)).decisions())
                .isEqualTo(stage.core.fold().decisions());
    }

    @Test
    void changesNothingByRefresh() {
        refreshAndTrim();
        int decided = stage.log.size();
        stage.settle();
        assertThat(stage.log).hasSize(decided);
    }

    @Test
    void reportsTrimmedLog() {
        refreshAndTrim();
        long before = stage.trims.get(0);
        stage.give(new Input.LogStart(before));
        assertThat(last().message()).isEqualTo("the log of decisions was trimmed and begins at " + before);
        assertThat(last().reason()).isEqualTo("LogTrimmed");
        stage.drain();
        assertThat(stage.trims).hasSize(1);
    }

    @Test
    void retriesFailedTrimWithLaterBarrier() {
        refreshAndTrim();
        int ends = stage.ends.size();
        stage.give(new Input.TrimFailed("the broker refuses"));
        assertThat(last().severity()).isEqualTo(Event.Severity.Warning);
        assertThat(last().message()).isEqualTo("the log of decisions was not trimmed: the broker refuses");
        assertThat(stage.ends).hasSize(ends);
        assertThat(stage.core.phase()).isEqualTo(Phase.Leading);
        stage.drain();
        assertThat(stage.trims).hasSize(2).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void trimsOnlyAsLeader() {
        stage.endTerm();
        refreshAndTrim();
        assertThat(stage.trims).isEmpty();
        assertThat(stage.decision().kind()).isEqualTo(Decision.Kind.Change);
    }

    @Test
    void doesNotTrimWithoutLease() {
        stage.give(new Input.LeaseRenewed(0));
        refreshAndTrim();
        assertThat(stage.trims).isEmpty();
    }

    private Event last() {
        return stage.events.get(stage.events.size() - 1);
    }

    private DecisionFold left(long start) {
        DecisionFold fold = new DecisionFold();
        List<Decision> left = stage.log.subList((int) start, stage.log.size());
        for (int i = 0; i < left.size(); i++) {
            fold.accept(start + i, left.get(i));
        }
        return fold;
    }
}
