package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.data.Transfer.Step;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the backup CronJob of a component whose data moves from a to b. */
class DataCronJobTest {
    private static final Instant CREATED = Instant.parse("2025-03-01T12:00:00Z");
    private static final Instant LAST_RUN = Instant.parse("2025-03-04T03:00:00Z");
    private static final BatchJobStatus.Schedule HAS_RUN = TestRecords.schedule("dump", true, LAST_RUN, CREATED);
    private static final BatchJobStatus.Run RUN = new BatchJobStatus.Run("dump-1", "dump", null, false);

    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    @BeforeEach
    void beginMove() {
        shop.publish(
                spec("", DataLead.withService("", cronJob("dump", "schedule: '@daily'", "db-data"))), DataLead.SHEET);
        sourceHas(TestRecords.schedule("dump", false, null, CREATED));
        db.runs("db", "a", 1);
        db.drain("a");
    }

    private void sourceHas(BatchJobStatus.Schedule schedule, BatchJobStatus.Run... runs) {
        shop.work.put("a", new BatchJobStatus(List.of(schedule), List.of(runs)));
    }

    private JsonNode annotationsIn(String cluster) {
        return shop.command("db", cluster).objects().stream()
                .filter(object -> ObjectIds.of(object).equals("CronJob/dump"))
                .findFirst()
                .orElseThrow()
                .at("/metadata/annotations");
    }

    private String holdIn(String cluster) {
        return annotationsIn(cluster).path(CronJobHandover.HELD).asText();
    }

    private void assertContinues(String cluster, Instant lastRun) {
        assertThat(holdIn(cluster)).isEmpty();
        assertThat(annotationsIn(cluster).path(CronJobHandover.LAST_RUN).asText())
                .isEqualTo(lastRun.toString());
    }

    private void giveUpIn(Step step) {
        db.advanceTo(step);
        db.fails(db.move().activeCluster(), "the disk is full");
        shop.lead.says("db", "b", CopyCondition.Gone);
    }

    @Test
    void isSuspendedFromTheFirstUploadUntilTheDestinationServes() {
        assertThat(holdIn("a")).isEmpty();
        db.advanceTo(Step.Prefill);
        assertThat(holdIn("a")).isEqualTo("true");
        assertThat(shop.command("db", "b").dataObjects())
                .extracting(ObjectIds::of)
                .contains("CronJob/dump");

        sourceHas(HAS_RUN);
        db.advanceTo(Step.Start);
        db.finishes("a", 0);
        assertThat(holdIn("b")).isEqualTo("true");

        db.runs("db", "b", 2);
        assertContinues("b", LAST_RUN);
    }

    @Test
    void theMoveWaitsForARunAndNamesIt() {
        sourceHas(HAS_RUN, RUN);
        db.advanceTo(Step.Prefill);
        db.finishes("b", 1);
        db.finishes("a", 1);
        Stamp waiting = shop.lead.decision().stamp();
        shop.lead.pass(Duration.ofMinutes(15));

        assertThat(shop.lead.decision().stamp()).isEqualTo(waiting);
        assertThat(db.move().round()).isEqualTo(1);
        assertThat(shop.pending("db")).contains(PendingReason.JOB_RUNS.code(), "dump-1");

        sourceHas(HAS_RUN);
        db.finishes("a", 1);
        shop.lead.pass(Duration.ofSeconds(15));

        assertThat(db.move().round()).isEqualTo(2);
        assertThat(shop.lead.decision().pending("db")).isNull();
    }

    @Test
    void aForcedDrainWaitsForNoRun() {
        sourceHas(HAS_RUN, RUN);
        db.advanceTo(Step.Prefill);
        db.finishes("b", 1);

        shop.lead.declare("a", open -> open.asDraining().asForced());

        assertThat(db.move().round()).isEqualTo(2);
    }

    @Test
    void aRunThatCannotStartHoldsNothing() {
        sourceHas(HAS_RUN, new BatchJobStatus.Run("dump-1", "dump", null, true));
        db.advanceTo(Step.Prefill);
        db.finishes("b", 1);

        assertThat(db.move().round()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"Prefill", "Save", "Restore"})
    void continuesInTheSourceAfterAMoveThatIsGivenUp(Step step) {
        sourceHas(HAS_RUN);
        giveUpIn(step);
        // a CronJob that was created again knows of no run
        sourceHas(TestRecords.schedule("dump", true, null, LAST_RUN.plusSeconds(600)));
        db.runs("db", "a", 1);

        assertContinues("a", LAST_RUN);
    }

    @Test
    void aFirstRunIsNotSkipped() {
        sourceHas(TestRecords.schedule("dump", true, null, CREATED));
        db.arrive();

        assertContinues("b", CREATED);
    }

    @Test
    void aSuspensionByHandMovesAlong() {
        sourceHas(new BatchJobStatus.Schedule("dump", true, LAST_RUN, CREATED, true));
        db.arrive();

        assertThat(holdIn("b")).isEqualTo(CronJobHandover.BY_HAND);
    }

    @Test
    void aSuspensionByHandComesBackAfterAFailedStart() {
        sourceHas(new BatchJobStatus.Schedule("dump", true, LAST_RUN, CREATED, true));
        db.advanceTo(Step.Start);
        db.finishes("a", 0);
        shop.work.put("b", new BatchJobStatus(List.of(HAS_RUN), List.of()));
        db.says("db", "b", CopyCondition.Progressing, "CrashLoopBackOff", DataLead.current(2, DataLead.BYTES, null));
        shop.lead.pass(shop.lead.blip().plusSeconds(1));
        db.finishes("b", 0);
        db.finishes("a", 0);
        db.runs("db", "a", 3);

        assertThat(holdIn("a")).isEqualTo(CronJobHandover.BY_HAND);
    }

    @Test
    void aSuspensionByHandOutlastsAStopThatIsGivenUp() {
        sourceHas(new BatchJobStatus.Schedule("dump", true, LAST_RUN, CREATED, true));
        giveUpIn(Step.Restore);
        sourceHas(HAS_RUN);
        db.runs("db", "a", 1);

        assertThat(holdIn("a")).isEqualTo(CronJobHandover.BY_HAND);
    }
}
