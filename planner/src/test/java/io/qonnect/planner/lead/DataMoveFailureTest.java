package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how a move with data ends if one of its steps fails, and when it is tried again. */
class DataMoveFailureTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    @ParameterizedTest
    @CsvSource({
        "Seed, Serving, kept running",
        "Prefill, Serving, kept running",
        "Save, Preparing, was started again",
        "Restore, Preparing, was started again"
    })
    void aFailedStepLeavesTheComponentInItsHome(Transfer.Step step, String state, String outcome) {
        db.reach(step);

        db.fails(db.move().activeCluster(), "no space left on device");

        assertThat(db.tasks())
                .contains("db@a:" + state + " Keep")
                .noneMatch(copy -> copy.matches("db@b.*(Prefill|Restore)"));
        assertThat(db.task("a").stay()).isEqualTo(1);
        assertThat(shop.pending("db"))
                .contains(
                        PendingReason.DATA_MOVE_FAILED.code(),
                        "no space left on device",
                        "All its data is in a",
                        outcome);
    }

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill", "Save", "Restore"})
    void aLostDestinationEndsTheMove(Transfer.Step step) {
        db.reach(step);

        shop.loseCluster("b");
        assertThat(db.status().openTransfer())
                .as("a move waits for a while if it has not stopped the component")
                .matches(open -> open.isPresent() == (step == Transfer.Step.Seed || step == Transfer.Step.Prefill));
        shop.lead.pass(Duration.ofMinutes(2));

        assertThat(db.status().transfer()).isNull();
        assertThat(db.task("a").kind()).isEqualTo(DataTask.Kind.Keep);
    }

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill", "Save"})
    void waitsForASourceThatIsLostBeforeItHasSaved(Transfer.Step step) {
        db.reach(step);

        shop.loseCluster("a");
        shop.lead.pass(Duration.ofMinutes(2));

        assertThat(db.status().transfer()).isNull();
        assertThat(shop.lead.decision().homes()).containsEntry("db", "a");
        assertThat(db.tasks()).noneMatch(copy -> copy.startsWith("db@b:Preparing"));
    }

    @Test
    void takesNoStepWhileTheSourceIsSilent() {
        db.reach(Transfer.Step.Prefill);
        shop.loseCluster("a");

        db.finishes("b", 1);

        assertThat(db.status().openTransfer()).map(Transfer::step).contains(Transfer.Step.Prefill);
    }

    @Test
    void goesOnBeyondMaxPauseIfOnlyTheSourceIsLost() {
        db.reach(Transfer.Step.Restore);
        db.restores("b");
        shop.loseCluster("a");
        shop.lead.pass(Duration.ofMinutes(1));

        db.finishes("b", 1);

        assertThat(db.tasks()).contains("db@b:Preparing Keep");
    }

    @Test
    void startsAfreshIfTheSourceIsGoneForGood() {
        db.reach(Transfer.Step.Seed);

        shop.lead.declare("a", ClusterRegistration::asForgotten);

        assertThat(db.task("b").kind()).isEqualTo(DataTask.Kind.Keep);
        assertThat(db.task("b").stay()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill", "Save", "Restore"})
    void theNextLeadGoesOn(Transfer.Step step) {
        db.reach(step);
        List<String> tasks = db.tasks();

        shop.replaceLead();
        assertThat(db.tasks()).isEqualTo(tasks);

        db.advanceTo(Transfer.Step.Start);
        assertThat(shop.lead.decision().homes()).containsEntry("db", "b");
    }

    @Test
    void aNewVersionEndsTheMoveWithoutAFailure() {
        db.reach(Transfer.Step.Restore);

        shop.publish(DataLead.database("tier: [edge]"), DataLead.SHEET);

        assertThat(db.tasks()).containsExactly("db@a:Preparing Keep", "db@b:Retired");
        assertThat(db.status().failures()).isEmpty();
    }

    @Test
    void anUncordonEndsTheMoveOnlyBeforeTheStop() {
        db.reach(Transfer.Step.Prefill);
        shop.lead.declare("a", ClusterRegistration::asOpen);
        assertThat(db.tasks()).containsExactly("db@a:Serving Keep", "db@b:Retired");

        db.recovers();
        db.drain("a");
        db.advanceTo(Transfer.Step.Save);
        shop.lead.declare("a", ClusterRegistration::asOpen);
        assertThat(db.move().step()).isEqualTo(Transfer.Step.Save);
    }

    @Test
    void startsAgainInTheSourceAtMaxPause() {
        db.reach(Transfer.Step.Restore);
        db.restores("b");

        shop.lead.pass(Duration.ofSeconds(29));
        assertThat(db.move().step()).isEqualTo(Transfer.Step.Restore);

        shop.lead.pass(Duration.ofSeconds(2));
        assertThat(db.tasks()).containsExactly("db@a:Preparing Keep", "db@b:Retired");
        assertThat(shop.pending("db")).contains("maxPause of 30 s");
    }

    @Test
    void neverStopsIfThreeRoundsPredictTooLongAPause() {
        db.reach(Transfer.Step.Seed);

        for (int round = 1; round <= 3; round++) {
            db.finishes("a", 20);
            db.finishes("b", 20);
        }

        assertThat(db.tasks()).containsExactly("db@a:Serving Keep", "db@b:Retired");
        assertThat(shop.pending("db")).contains("the pause would take 48 s", "kept running");
    }

    @Test
    void givesUpAfterThreePausesUntilItIsResumed() {
        db.reach(Transfer.Step.Seed);

        for (int failures = 0; failures < DataStatus.MAX_FAILED_PAUSES; failures++) {
            db.advanceTo(Transfer.Step.Restore);
            db.fails("b", "the Job was killed");
            db.recovers();
            assertThat(db.status().transfer()).isNull();
            shop.lead.pass(shop.lead.blip().multipliedBy(1L << failures).plusSeconds(1));
        }
        shop.lead.pass(Duration.ofMinutes(2));
        assertThat(db.status().transfer()).isNull();
        assertThat(shop.pending("db")).contains("only when the application is resumed or changed");

        db.resume();
        assertThat(db.move().step()).isEqualTo(Transfer.Step.Seed);
    }

    @Test
    void triesAFailedMoveByHandAgainAlthoughAnotherClusterScoresBetter() {
        shop.lead.cluster("c");
        db.supportsData("c");
        db.serve();
        shop.publish(DataLead.database("").withMovesByHand(Map.of("db", "b")), "db b=0.5 c=0.9 a=0.1");
        db.runs("db", "a", 1);

        db.fails("a", "the store cannot be used");
        db.runs("db", "a", 1);
        shop.lead.pass(shop.lead.blip().plusSeconds(1));

        assertThat(db.move().destination()).isEqualTo("b");
    }

    @Test
    void saysHowToForgetAMoveThatAFaultHasDelayed() {
        db.reach(Transfer.Step.Start);
        shop.lead.pauses("db", "b", "ImagePull");
        shop.lead.pass(Duration.ofSeconds(40));
        db.runs("db", "b", 2);
        db.cleansUp("a");
        shop.lead.declare("a", ClusterRegistration::asOpen);

        db.drain("b");
        assertThat(shop.pending("db")).contains("longer than its maxPause", "resume the application");

        db.resume();
        assertThat(db.move().destination()).isEqualTo("a");
    }

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill", "Save"})
    void noEventSaysThatDataStaysInASourceThatIsGone(Transfer.Step step) {
        db.reach(step);

        shop.lead.declare("a", ClusterRegistration::asForgotten);

        assertThat(withdrawals())
                .singleElement()
                .asString()
                .containsOnlyOnce("the move of db")
                .doesNotContain("stays");
    }

    @Test
    void theEventOfAWithdrawnMoveNamesTheHomeAndTheCause() {
        db.reach(Transfer.Step.Seed);

        shop.lead.declare("a", ClusterRegistration::asOpen);

        assertThat(withdrawals()).singleElement().asString().containsOnlyOnce("its data stays in a: ");
    }

    private List<String> withdrawals() {
        return shop.lead.events.stream()
                .filter(event -> event.reason().equals(EventReasons.DATA_MOVE_WITHDRAWN))
                .map(Event::message)
                .toList();
    }
}
