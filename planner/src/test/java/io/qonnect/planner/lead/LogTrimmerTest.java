package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.event.Event;
import io.qonnect.planner.leadership.LeadershipStateMachine.Phase;
import io.qonnect.planner.trimming.TrimLimits;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogTrimmerTest {
    private final LeadFixture lead =
            new LeadFixture(LeadCoreSettings.fast("qonnect", "lead-1").withTrim(TrimLimits.fixed(20, 4)));
    private long epoch = 5;

    /**
     * Writes one decision, followed by terms without decisions. The log grows without a newer record of the
     * application.
     */
    @BeforeEach
    void aLongLog() {
        lead.cluster("a");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9");
        lead.settle();
        while (lead.log.size() <= 21) {
            lead.endTerm();
            lead.lead(++epoch, "term-" + epoch);
        }
    }

    private void refreshAndTrim() {
        lead.give(new LeadInput.LogStart(0));
        lead.drain();
        lead.drain();
    }

    @Test
    void refreshesDecisionsBeforeTrim() {
        Decision before = lead.decision();
        refreshAndTrim();

        Decision refresh = lead.decision();
        assertThat(refresh.kind()).isEqualTo(Decision.Kind.Refresh);
        assertThat(refresh.stamp().isAbove(before.stamp())).isTrue();
        assertThat(refresh.copies()).isEqualTo(before.copies());
        assertThat(refresh.choices()).isEqualTo(before.choices());
        assertThat(refresh.trigger()).isEqualTo(before.trigger());
        assertThat(refresh.cited()).isEqualTo(before.cited());
        assertThat(lead.trims).hasSize(1);
        assertThat(left(lead.trims.get(0)).decisions())
                .isEqualTo(lead.core.decisionLog().decisions());
    }

    @Test
    void changesNothingByRefresh() {
        refreshAndTrim();
        int decided = lead.log.size();
        lead.settle();
        assertThat(lead.log).hasSize(decided);
    }

    @Test
    void reportsTrimmedLog() {
        refreshAndTrim();
        long before = lead.trims.get(0);
        lead.give(new LeadInput.LogStart(before));
        assertThat(last().message()).isEqualTo("the log of decisions was trimmed and begins at " + before);
        assertThat(last().reason()).isEqualTo("LogTrimmed");
        lead.drain();
        assertThat(lead.trims).hasSize(1);
    }

    @Test
    void retriesFailedTrimWithLaterBarrier() {
        refreshAndTrim();
        int ends = lead.ends.size();
        lead.give(new LeadInput.TrimFailed("the broker refuses"));
        assertThat(last().severity()).isEqualTo(Event.Severity.Warning);
        assertThat(last().message()).isEqualTo("the log of decisions was not trimmed: the broker refuses");
        assertThat(lead.ends).hasSize(ends);
        assertThat(lead.core.phase()).isEqualTo(Phase.Leading);
        lead.drain();
        assertThat(lead.trims).hasSize(2).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void trimsOnlyAsLeader() {
        lead.endTerm();
        refreshAndTrim();
        assertThat(lead.trims).isEmpty();
        assertThat(lead.decision().kind()).isEqualTo(Decision.Kind.Change);
    }

    @Test
    void doesNotTrimWithoutLease() {
        lead.give(new LeadInput.LeaseRenewed(0));
        refreshAndTrim();
        assertThat(lead.trims).isEmpty();
    }

    private Event last() {
        return lead.events.get(lead.events.size() - 1);
    }

    private DecisionLogReducer left(long start) {
        DecisionLogReducer fold = new DecisionLogReducer();
        List<Decision> left = lead.log.subList((int) start, lead.log.size());
        for (int i = 0; i < left.size(); i++) {
            fold.accept(start + i, left.get(i));
        }
        return fold;
    }
}
