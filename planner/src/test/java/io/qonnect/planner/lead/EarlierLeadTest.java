package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.leadership.LeadershipStateMachine.Phase;
import io.qonnect.planner.leadership.TermEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what the lead does for leads of releases without {@code spread}. The log is written by hand. */
class EarlierLeadTest {
    private static final Rollout ROLLOUT =
            new Rollout(Rollout.State.Complete, 1L, 1, 0, 0, List.of(), null, Map.of(), List.of());

    private final LeadCore core = new LeadCore(LeadCoreSettings.defaults("qonnect", "lead-2"));
    private final List<Decision> log = new ArrayList<>();
    private final List<Long> trims = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final List<TermEnd.Reason> ends = new ArrayList<>();
    private long now;

    EarlierLeadTest() {
        read(Decision.barrier(new Stamp(1, 0), "first", "qonnect", Instant.EPOCH, "lead-1"));
    }

    @Test
    void trimsSoonAfterLastSpreadIsRemoved() {
        read(decision("other").build());
        read(decision("shop").rollout(ROLLOUT).build());
        read(decision("shop").build());
        lead(2, 0);

        pass(4);
        assertThat(trims).as("while standbys may still read").isEmpty();
        pass(2);

        assertThat(trims).hasSize(1);
        DecisionLogReducer left = left();
        assertThat(left.spreadRecords().lastOffset()).isEqualTo(-1);
        assertThat(left.decisions()).hasSize(2).isEqualTo(core.decisionLog().decisions());
        assertThat(events).doesNotContain(EventReasons.SPREAD_RECORDS_TRIMMED);

        give(new LeadInput.LogStart(trims.get(0)));
        int length = log.size();
        pass(60);
        give(new LeadInput.LogStart(trims.get(0)));
        assertThat(events).containsOnlyOnce(EventReasons.SPREAD_RECORDS_TRIMMED);
        assertThat(trims).hasSize(1);
        assertThat(log).hasSize(length);
    }

    @Test
    void trimsAfterLastSpreadApplicationIsDeleted() {
        read(decision("shop").rollout(ROLLOUT).build());
        read(decision("shop").deleted(true).rollout(ROLLOUT).build());
        lead(2, 0);
        pass(6);

        assertThat(left().spreadRecords().lastOffset()).isEqualTo(-1);
    }

    @Test
    void keepsHistoryWhileAnyApplicationHasSpread() {
        read(decision("shop").rollout(ROLLOUT).build());
        read(decision("tills").rollout(ROLLOUT).build());
        read(decision("shop").build());
        lead(2, 0);
        pass(60);

        assertThat(trims).isEmpty();
    }

    @Test
    void doesNotTrimWhatFormerLeadHasTrimmed() {
        read(decision("shop").rollout(ROLLOUT).build());
        read(decision("shop").deleted(true).build());
        read(Decision.barrier(new Stamp(1, 3), "first", "qonnect", Instant.EPOCH, "lead-1"));
        lead(2, 3);
        pass(60);

        assertThat(trims).isEmpty();
    }

    @Test
    void retriesFailedTrimInNextTermOnly() {
        read(decision("shop").rollout(ROLLOUT).build());
        read(decision("shop").build());
        lead(2, 0);
        pass(6);
        give(new LeadInput.TrimFailed("the broker refuses"));
        pass(60);
        assertThat(trims).hasSize(1);

        give(new LeadInput.LeaseLost("a test took it"));
        lead(3, 0);
        pass(6);
        assertThat(trims).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void givesLeaseUpWhenItWasElectedBeforeReadingNewerRecord() {
        InputArrival arrival = InputArrival.untraced(now, Instant.EPOCH);
        List<LeadEffect> barrier = core.handle(arrival, new LeadInput.TermGranted(2, "second"));
        give(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        give(new LeadInput.SharedCaughtUp());

        read(decision("shop").kind(Decision.Kind.UNKNOWN).build());
        barrier.forEach(this::carryOut);

        assertThat(ends).containsExactly(TermEnd.Reason.NewerLog);
        assertThat(core.phase()).isEqualTo(Phase.Follower);
        assertThat(core.maySend(now)).isFalse();
    }

    private DecisionBuilder decision(String application) {
        return Decision.change(new Stamp(1, log.size()), "first", "qonnect", Instant.EPOCH, "lead-1")
                .application(AppKey.parse(application));
    }

    private void lead(long epoch, long logStart) {
        give(new LeadInput.TermGranted(epoch, "term-" + epoch));
        give(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        give(new LeadInput.SharedCaughtUp());
        give(new LeadInput.LogStart(logStart));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            give(new LeadInput.LogEnd(log.size(), log.size()));
            give(new LeadInput.EndOfBatch());
            now += Duration.ofSeconds(1).toNanos();
        }
    }

    private void read(Decision decision) {
        log.add(decision);
        give(LeadInput.DecisionRead.of(log.size() - 1, decision));
    }

    private void give(LeadInput input) {
        core.handle(InputArrival.untraced(now, Instant.EPOCH.plusNanos(now)), input)
                .forEach(this::carryOut);
    }

    private void carryOut(LeadEffect effect) {
        if (effect instanceof LeadEffect.Append append) {
            give(new LeadInput.AppendAcked(append.decision().stamp(), log.size()));
            read(append.decision());
        } else if (effect instanceof LeadEffect.Trim trim) {
            trims.add(trim.before());
        } else if (effect instanceof LeadEffect.EmitEvent emit) {
            events.add(emit.event().reason());
        } else if (effect instanceof LeadEffect.EndTerm end) {
            ends.add(end.reason());
        }
    }

    private DecisionLogReducer left() {
        DecisionLogReducer left = new DecisionLogReducer();
        for (int offset = trims.get(0).intValue(); offset < log.size(); offset++) {
            left.accept(offset, log.get(offset));
        }
        return left;
    }
}
