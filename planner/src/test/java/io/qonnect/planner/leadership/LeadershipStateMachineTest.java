package io.qonnect.planner.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.leadership.LeadershipStateMachine.Phase;
import io.qonnect.planner.leadership.TermEnd.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeadershipStateMachineTest {
    private static final long SECOND = 1_000_000_000L;

    private final DecisionLogReducer fold = new DecisionLogReducer();
    private final LeadershipStateMachine leadership =
            new LeadershipStateMachine(TermTimeouts.of(Duration.ofSeconds(2), Duration.ofHours(1)), "qonnect");
    private long offset;
    private long now;

    private Optional<TermEnd> read(long epoch, long seq, String term) {
        return read(Decision.barrier(new Stamp(epoch, seq), term, "qonnect", Instant.EPOCH, "lead-" + term));
    }

    private Optional<TermEnd> read(Decision decision) {
        return leadership.onDecisionRead(decision, fold.accept(offset++, decision));
    }

    private void lead(long epoch, String term) {
        assertThat(leadership.granted(epoch, term, fold, 0)).isEmpty();
        leadership.onAppended(0);
        leadership.onAcked(new Stamp(epoch, 0), 0);
        read(epoch, 0, term);
        leadership.onCaughtUp();
        leadership.tryStartLeading();
        leadership.onRenewed(SECOND);
    }

    /** Lets time pass, with a check every half second. */
    private Optional<TermEnd> pass(long until) {
        Optional<TermEnd> end = Optional.empty();
        while (end.isEmpty() && now < until) {
            now = Math.min(until, now + SECOND / 2);
            end = leadership.advance(now);
        }
        return end;
    }

    @Test
    void decidesOnlyAfterBarrierAndInputsAreRead() {
        leadership.granted(5, "a", fold, 0);
        leadership.onRenewed(SECOND);
        assertThat(leadership.next()).isEqualTo(new Stamp(5, 0));
        leadership.onAppended(0);
        assertThat(leadership.tryStartLeading()).isFalse();
        assertThat(leadership.maySend(0)).isFalse();

        read(5, 0, "a");
        assertThat(leadership.phase()).isEqualTo(Phase.Folding);
        assertThat(leadership.maySend(0)).isTrue();
        assertThat(leadership.mayDecide(0)).isFalse();

        leadership.onCaughtUp();
        assertThat(leadership.tryStartLeading()).isTrue();
        assertThat(leadership.mayDecide(0)).isTrue();
        assertThat(leadership.next()).isEqualTo(new Stamp(5, 1));
    }

    @Test
    void leadsWhenInputsAreReadBeforeBarrier() {
        leadership.granted(5, "a", fold, 0);
        leadership.onAppended(0);
        leadership.onCaughtUp();
        assertThat(leadership.tryStartLeading()).isFalse();
        read(5, 0, "a");
        assertThat(leadership.tryStartLeading()).isTrue();
        assertThat(leadership.tryStartLeading()).isFalse();
    }

    @Test
    void refusesEpochNotAboveHighestOfLog() {
        read(7, 0, "b");
        TermEnd end = leadership.granted(7, "a", fold, 0).orElseThrow();
        assertThat(end.reason()).isEqualTo(Reason.EpochFloor);
        assertThat(end.detail())
                .isEqualTo("epoch 7 is not above 7, the highest of the log: etcd was replaced or restored; run: qonnect"
                        + " adopt-etcd");
        assertThat(leadership.phase()).isEqualTo(Phase.Follower);
    }

    @Test
    void refusesLogOfNewerVersion() throws Exception {
        read(7, 0, "b");
        ObjectNode newer =
                Json.mapper().valueToTree(Decision.barrier(new Stamp(7, 1), "b", "qonnect", Instant.EPOCH, "lead-b"));
        read(Json.read(Json.bytes(newer.put("kind", "Merge")), Decision.class));
        assertThat(leadership.granted(8, "a", fold, 0).orElseThrow().reason()).isEqualTo(Reason.NewerLog);
        assertThat(leadership.phase()).isEqualTo(Phase.Follower);
    }

    @Test
    void refusesLogOfOtherInstallation() {
        read(Decision.barrier(new Stamp(3, 0), "x", "other", Instant.EPOCH, "lead-x"));
        assertThat(leadership.granted(7, "a", fold, 0).orElseThrow().detail())
                .isEqualTo("the log is of system \"other\", and this is \"qonnect\"");
    }

    @Test
    void endsOnHigherEpoch() {
        lead(5, "a");
        TermEnd end = read(6, 0, "b").orElseThrow();
        assertThat(end.reason()).isEqualTo(Reason.HigherEpoch);
        assertThat(end.detail()).isEqualTo("epoch 6 of lead-b is above the own 5");
    }

    @Test
    void endsWhenBarrierIsStale() {
        leadership.granted(5, "a", fold, 0);
        leadership.onAppended(0);
        assertThat(read(6, 0, "b").orElseThrow().reason()).isEqualTo(Reason.HigherEpoch);

        LeadershipStateMachine late =
                new LeadershipStateMachine(TermTimeouts.of(Duration.ofSeconds(2), Duration.ofHours(1)), "qonnect");
        DecisionLogReducer before = new DecisionLogReducer();
        late.granted(5, "a", before, 0);
        Decision own = Decision.barrier(new Stamp(5, 0), "a", "qonnect", Instant.EPOCH, "lead-a");
        assertThat(late.onDecisionRead(own, DecisionLogReducer.Verdict.StaleEpoch)
                        .orElseThrow()
                        .reason())
                .isEqualTo(Reason.EpochFloor);
    }

    @Test
    void endsOnForeignBarrierOfSameEpoch() {
        leadership.granted(5, "a", fold, 0);
        leadership.onAppended(0);
        TermEnd end = read(5, 0, "b").orElseThrow();
        assertThat(end.reason()).isEqualTo(Reason.ForeignBarrier);
        assertThat(end.detail()).isEqualTo("the barrier of epoch 5 is that of lead-b");
    }

    @Test
    void toleratesSlowLogDuringBurst() {
        lead(5, "a");
        leadership.onAppended(0);
        leadership.onAppended(0);
        leadership.logEnd(1, 1, 3 * SECOND);
        leadership.onAcked(new Stamp(5, 1), 3 * SECOND / 2);
        assertThat(pass(3 * SECOND)).isEmpty();
        assertThat(pass(7 * SECOND / 2).orElseThrow().detail()).isEqualTo("record 5.2 is not acknowledged for 2000 ms");
    }

    @Test
    void keepsTermAfterOwnPause() {
        lead(5, "a");
        leadership.onAppended(0);
        pass(SECOND);
        now = 3 * SECOND;
        assertThat(leadership.advance(now)).isEmpty();
        assertThat(pass(5 * SECOND - 1)).isEmpty();
        assertThat(pass(5 * SECOND)).isPresent();
    }

    @Test
    void countsAcknowledgementAsAnswerOfLog() {
        lead(5, "a");
        leadership.onAppended(SECOND);
        leadership.onAcked(new Stamp(5, 1), 3 * SECOND / 2);
        assertThat(pass(3 * SECOND)).isEmpty();
        assertThat(leadership.wakeAt()).isEqualTo(7 * SECOND / 2);
        assertThat(pass(7 * SECOND / 2).orElseThrow().detail())
                .isEqualTo("the leader of the log has not answered for 2000 ms");
    }

    @Test
    void endsOnGapInOwnSequence() {
        lead(5, "a");
        TermEnd end = read(5, 2, "a").orElseThrow();
        assertThat(end.reason()).isEqualTo(Reason.NotEffective);
        assertThat(end.detail()).isEqualTo("record 5.2 of this lead came back as Gap");
    }

    @Test
    void endsWhenLogIsShorterThanRead() {
        lead(5, "a");
        assertThat(leadership.logEnd(1, 1, 0)).isEmpty();
        TermEnd end = leadership.logEnd(3, 4, 0).orElseThrow();
        assertThat(end.reason()).isEqualTo(Reason.LogBehind);
        assertThat(end.detail()).isEqualTo("the log ends at 3, and 4 was folded");
    }

    @Test
    void endsWhenLogDoesNotAnswer() {
        lead(5, "a");
        assertThat(pass(2 * SECOND - 1)).isEmpty();
        assertThat(pass(2 * SECOND).orElseThrow().detail())
                .isEqualTo("the leader of the log has not answered for 2000 ms");

        leadership.logEnd(1, 1, 2 * SECOND);
        leadership.onAppended(SECOND);
        assertThat(leadership.wakeAt()).isEqualTo(3 * SECOND);
        assertThat(pass(3 * SECOND).orElseThrow().detail()).isEqualTo("record 5.1 is not acknowledged for 2000 ms");
    }

    @Test
    void pausesUntilLeaseIsRenewed() {
        lead(5, "a");
        assertThat(leadership.mayDecide(SECOND)).isFalse();
        assertThat(leadership.maySend(SECOND)).isFalse();
        assertThat(leadership.phase()).isEqualTo(Phase.Leading);
        leadership.onRenewed(3 * SECOND);
        assertThat(leadership.mayDecide(2 * SECOND)).isTrue();
    }

    @Test
    void repeatsBarrierHourly() {
        lead(5, "a");
        assertThat(leadership.barrierDue(3_599 * SECOND)).isFalse();
        assertThat(leadership.barrierDue(3_600 * SECOND)).isTrue();
        assertThat(leadership.barrierDue(3_601 * SECOND)).isFalse();
    }

    @Test
    void countsLeaseFromSendingOfRenewal() {
        LeaseGuard guard = LeaseGuard.granted(Duration.ofSeconds(3), 10 * SECOND);
        assertThat(guard.mayActUntil()).isEqualTo(12 * SECOND);
        assertThat(guard.renewed(11 * SECOND).mayActUntil()).isEqualTo(13 * SECOND);
        assertThat(guard.renewed(9 * SECOND)).isEqualTo(guard);
    }

    @Test
    void retriesFailedRenewalSoonerWithPause() {
        LeaseGuard guard = LeaseGuard.granted(Duration.ofSeconds(5), 10 * SECOND);
        assertThat(guard.nextRenewal(11 * SECOND)).isEqualTo(12 * SECOND);
        assertThat(guard.nextAttempt(11 * SECOND)).isEqualTo(11 * SECOND + SECOND / 4);
    }

    private Decision ofNewerVersion(long epoch, long seq, String term) throws Exception {
        ObjectNode newer = Json.mapper()
                .valueToTree(Decision.barrier(new Stamp(epoch, seq), term, "qonnect", Instant.EPOCH, "lead-" + term));
        return Json.read(Json.bytes(newer.put("kind", "Merge")), Decision.class);
    }

    @Test
    void endsTermOfLaggingStandbyThatThenReadsNewerRecord() throws Exception {
        read(7, 0, "b");
        assertThat(leadership.granted(8, "a", fold, 0)).isEmpty();

        assertThat(read(ofNewerVersion(7, 1, "b"))).map(TermEnd::reason).contains(Reason.NewerLog);
    }

    @Test
    void endsTermWhenNewerRecordTakesEffectWhileLeading() throws Exception {
        lead(8, "a");

        assertThat(read(ofNewerVersion(8, 1, "a"))).map(TermEnd::reason).contains(Reason.NewerLog);
    }

    @Test
    void ignoresNewerRecordOfFormerLead() throws Exception {
        read(7, 0, "b");
        lead(8, "a");

        assertThat(read(ofNewerVersion(7, 1, "b"))).isEmpty();
        assertThat(leadership.mayDecide(0)).isTrue();
    }
}
