package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the pause of an application means for each step of a move with data. */
class PausedDataMoveTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill"})
    void aPauseEndsAMoveThatHasStoppedNothing(Transfer.Step step) {
        db.reach(step);

        shop.setPaused(true);
        db.runs("db", "a", 1);

        assertThat(db.status().transfer()).isNull();
        assertThat(db.status().failures()).isEmpty();
        assertThat(shop.pending("db")).contains(PendingReason.PAUSED.code());
    }

    @ParameterizedTest
    @EnumSource(names = {"Save", "Restore"})
    void aStoppedComponentArrivesPaused(Transfer.Step step) {
        db.reach(step);

        shop.setPaused(true);
        db.arrive();

        assertThat(db.tasks()).containsExactly("db@b:Serving Keep");
        assertThat(shop.command("db", "b").paused()).isTrue();
    }

    @Test
    void aComponentThatDoesNotStartStaysForItsRepair() {
        db.reach(Transfer.Step.Start);
        shop.lead.declare("a", ClusterRegistration::asOpen);
        shop.setPaused(true);

        reportsLong("b", CopyCondition.Failed, 2);
        db.cleansUp("a");
        assertThat(db.tasks()).containsExactly("db@b:Preparing Keep");
        assertThat(shop.pending("db")).contains(PendingReason.PAUSED.code());

        shop.setPaused(false);
        reportsLong("b", CopyCondition.Failed, 2);
        assertThat(db.move().destination()).isEqualTo("a");
    }

    @Test
    void aPauseEndsTheMoveOfAComponentThatDoesNotStart() {
        db.reach(Transfer.Step.Start);
        shop.lead.declare("a", ClusterRegistration::asOpen);
        reportsLong("b", CopyCondition.Failed, 2);
        db.cleansUp("a");
        assertThat(db.move().step()).isEqualTo(Transfer.Step.Seed);

        shop.setPaused(true);

        assertThat(db.tasks()).containsExactly("db@b:Preparing Keep");
    }

    @Test
    void aFailedMoveIsTriedAgainOnlyForAForcedDrain() {
        db.reach(Transfer.Step.Save);
        shop.setPaused(true);
        db.fails("a", "the store cannot be used");
        shop.lead.says("db", "b", CopyCondition.Gone);

        reportsLong("a", CopyCondition.Progressing, 1);
        assertThat(db.tasks()).containsExactly("db@a:Preparing Keep");

        shop.lead.declare("a", ClusterRegistration::asForced);
        assertThat(db.move().step()).isEqualTo(Transfer.Step.Seed);
    }

    @Test
    void oldClaimsAndSnapshotsOutlastThePause() {
        db.reach(Transfer.Step.Seed);
        db.arrive();
        shop.setPaused(true);
        db.runs("db", "b", 2);

        shop.lead.pass(Duration.ofMinutes(2));
        assertThat(db.tasks()).containsExactly("db@b:Serving Keep");
        assertThat(db.task("b").expired()).isEmpty();

        shop.setPaused(false);
        db.runs("db", "b", 2);
        assertThat(db.tasks()).contains("db@a:Retired Discard");
        assertThat(db.task("b").expired()).isNotEmpty();
    }

    /** Reports a condition with the current data, until all deadlines of a start have passed. */
    private void reportsLong(String cluster, CopyCondition condition, long stay) {
        for (int i = 0; i < 3; i++) {
            shop.reports(
                    "db",
                    cluster,
                    condition,
                    report ->
                            report.withData(new DataReport(DataState.Current, stay, DataLead.BYTES, null, null, null)));
            shop.lead.pass(shop.lead.startDeadline());
        }
    }
}
