package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the lead keeps and learns when a move fails at its stop, or during its pause. */
class FailedPauseTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    @Test
    void keepsAllCopiesIfTheSourceRefusesToStopForAClaimThatIsBeingDeleted() {
        db.reach(Transfer.Step.Save);

        db.says(
                "db",
                "a",
                CopyCondition.Progressing,
                ComponentReport.STOP_REFUSED,
                DataLead.current(
                        1,
                        null,
                        TaskResult.failed(db.task("a"), "it is being deleted").withClaimLost(true)));

        assertThat(db.status().failedPauses()).isZero();
        assertKeepsAllCopies();
    }

    @Test
    void acceptsNoLastBackupThatLacksAClaim() {
        db.reach(Transfer.Step.Save);

        db.says("db", "a", CopyCondition.Gone, null, DataLead.current(1, 0L, TaskResult.done(db.task("a"), 0)));

        assertThat(shop.pending("db")).contains("db-data");
        assertKeepsAllCopies();
    }

    private void assertKeepsAllCopies() {
        shop.lead.says("db", "b", CopyCondition.Gone);
        db.runs("db", "a", 1);
        assertThat(db.tasks()).containsExactly("db@a:Serving Keep");
        assertThat(db.status().leftovers()).extracting(Leftover::cluster).containsExactly("b");
    }

    @Test
    void deletesTheCopiesOfAFailedMoveOnlyWhenTheSourceServesWithoutAnObstacle() {
        db.reach(Transfer.Step.Restore);
        db.fails("b", "the Job was killed");
        shop.lead.says("db", "b", CopyCondition.Gone);
        assertThat(db.tasks()).containsExactly("db@a:Preparing Keep");

        shop.reports(
                "db",
                "a",
                report -> report.withData(
                        new DataReport(DataState.Current, 1, null, null, null, "a claim is being deleted")));
        assertThat(db.tasks()).containsExactly("db@a:Serving Keep");
        assertThat(db.task("a").expired()).isEmpty();

        db.runs("db", "a", 1);
        assertThat(db.tasks()).contains("db@b:Retired Discard");
    }

    @ParameterizedTest
    @CsvSource({"false, its pods had not stopped", "true, its pods took 25 s to stop"})
    void doesNotStopSlowPodsASecondTime(boolean stopLate, String message) {
        db.reach(Transfer.Step.Save);
        shop.lead.pass(Duration.ofSeconds(25));
        db.says(
                "db",
                "a",
                stopLate ? CopyCondition.Gone : CopyCondition.Progressing,
                null,
                DataLead.current(1, null, null));
        shop.lead.pass(Duration.ofSeconds(6));
        db.recovers();
        shop.lead.pass(Duration.ofMinutes(2));

        assertThat(shop.pending("db")).contains(message);
        assertThat(db.status().hasGivenUp()).isTrue();

        shop.publish(DataLead.database("tier: [edge]"), DataLead.SHEET);
        db.runs("db", "a", 1);
        assertThat(db.status().transfer()).isNull();

        shop.publish(spec("", DataLead.withData("db", "").replace("maxPause: 30s", "maxPause: 2m")), DataLead.SHEET);
        db.runs("db", "a", 1);
        assertThat(db.move().predictedPauseSeconds()).isGreaterThan(30);
    }

    @Test
    void countsTheWaitFromTheRecovery() {
        db.reach(Transfer.Step.Restore);
        db.fails("b", "the Job was killed");
        db.says("db", "a", CopyCondition.Progressing, null, DataLead.current(1, null, null));
        shop.lead.pass(shop.lead.blip().plusSeconds(1));

        db.recovers();
        assertThat(db.status().transfer()).isNull();

        shop.lead.pass(shop.lead.blip().plusSeconds(1));
        assertThat(db.move().step()).isEqualTo(Transfer.Step.Seed);
    }

    @Test
    void endsARefusalToStopOnceAVersionHasGivenTheDataUp() {
        db.serve();
        shop.publish(
                spec(
                        "",
                        component(
                                "db",
                                "placement: {clusterAffinity: {exclude: [a]}}",
                                deployment("db", "db-data"),
                                claim("db-data"))),
                "db b=0.5 a=Excluded");
        shop.lead.says("db", "b", CopyCondition.Available);
        shop.lead.pass(Duration.ofMinutes(1));
        assertThat(db.tasks()).containsExactly("db@a:Retired", "db@b:Serving");

        db.says("db", "a", CopyCondition.Progressing, ComponentReport.STOP_REFUSED, DataLead.current(1, null, null));

        assertThat(db.tasks()).containsExactly("db@a:Retired Release", "db@b:Serving");
    }
}
