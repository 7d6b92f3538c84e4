package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.fixture.Documents;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyBuilder;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how a lead without decisions, as after a restore into an empty Kafka, finds the data from the agents' reports. */
class DataHomeTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    private void stopped(String cluster, DataState state, long stay) {
        reports(cluster, CopyCondition.Gone, state, stay);
    }

    private void reports(String cluster, CopyCondition condition, DataState state, long stay) {
        shop.lead.report(
                cluster,
                ComponentReport.builder(LeadFixture.APP.component("db"), new Stamp(1, 7), 1, condition)
                        .podsScheduled(true)
                        .wantedReplicas(1)
                        .data(new DataReport(state, stay, null, null, null, null))
                        .build());
    }

    @ParameterizedTest
    @CsvSource({
        "Restoring, 4, Current, 3, 3",
        "Restored, 4, Saved, 3, 3",
        "Released, 2, Restored, 3, 3",
        "Saved, 2, Current, 3, 3",
        "Released, 2, Saved, 3, 3"
    })
    void startsWhereTheCurrentDataIs(DataState inA, long stayInA, DataState inB, long stayInB, long stay) {
        stopped("a", inA, stayInA);
        stopped("b", inB, stayInB);

        shop.publish(DataLead.database(""), DataLead.SHEET);

        assertThat(db.tasks()).contains("db@b:Preparing Keep").noneMatch(copy -> copy.startsWith("db@a:Preparing"));
        assertThat(db.task("b").stay()).isEqualTo(stay);
        assertThat(db.status().leftovers()).extracting(Leftover::cluster).containsExactly("a");
    }

    @Test
    void prefersTheRunningCopyToDataThatWasGivenUp() {
        stopped("a", DataState.Current, 3);
        reports("b", CopyCondition.Available, DataState.Current, 1);

        shop.publish(DataLead.database(""), DataLead.SHEET);

        assertThat(db.tasks()).containsExactly("db@b:Preparing Keep");
    }

    @Test
    void beginsAStayAboveThatOfDataThatWasGivenUp() {
        db.serve();
        stopped("b", DataState.Released, 3);
        shop.publish(
                Documents.spec("", DataLead.withData("db", "").replaceFirst("data: \\{.*?}, ", "")), DataLead.SHEET);
        shop.lead.settle();

        shop.publish(DataLead.database(""), DataLead.SHEET);

        assertThat(db.task("a").stay()).isZero();
        assertThat(db.task("a").stayElsewhere()).isEqualTo(3);
    }

    @Test
    void startsAfreshWhileTheDataOfADeletedApplicationIsStillReported() {
        db.serve();
        shop.publish(Wish.builder(LeadFixture.APP, 2, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .build());
        shop.lead.drain();

        shop.publish(DataLead.database("placement: {clusterAffinity: {exclude: [a]}}"), "db b=0.5 a=Excluded");

        assertThat(db.tasks()).containsExactly("db@a:Retired", "db@b:Preparing Keep");
        assertThat(db.task("b").stay()).isZero();
    }

    @Test
    void waitsForASilentClusterThatMayHaveNewerData() {
        stopped("a", DataState.Saved, 1);
        shop.loseCluster("b");

        shop.publish(DataLead.database(""), DataLead.SHEET);
        assertThat(db.tasks()).isEmpty();
        assertThat(shop.pending("db")).contains("waits for the reports of b");

        reports("b", CopyCondition.Available, DataState.Current, 2);
        shop.lead.heal("b");
        shop.lead.pass(shop.lead.blip());
        assertThat(db.tasks()).containsExactly("db@a:Retired Release", "db@b:Preparing Keep");
    }

    @Test
    void aReportAloneBringsNoSecretsToAnExcludedCluster() {
        stopped("a", DataState.Saved, 1);

        shop.publish(DataLead.database("placement: {clusterAffinity: {exclude: [a]}}"), "db b=0.5 a=Excluded");

        assertThat(db.tasks()).isEmpty();
        assertThat(shop.pending("db")).contains(PendingReason.SECRETS_WITHHELD.code());
    }

    @ParameterizedTest
    @EnumSource(names = {"Save", "Restore"})
    void startsAgainInAnExcludedHomeAfterAnEarlierLeadHasDroppedTheMove(Transfer.Step step) {
        db.serve();
        shop.publish(DataLead.database("placement: {clusterAffinity: {exclude: [a]}}"), "db b=0.5 a=Excluded");
        db.runs("db", "a", 1);
        db.advanceTo(step);
        Decision last = shop.lead.decision();
        List<Copy> withoutTasks = last.copies().stream()
                .map(copy -> new CopyBuilder().from(copy).data(null).build())
                .toList();
        shop.lead.log.set(
                shop.lead.log.lastIndexOf(last),
                new DecisionBuilder()
                        .from(last)
                        .data(Map.of())
                        .copies(withoutTasks)
                        .failures(Map.of("db", Map.of("b", "Blocked in b: the lead has not asked for a start permit")))
                        .build());

        shop.replaceLead();

        assertThat(db.tasks()).contains("db@a:Preparing Keep");
        assertThat(shop.lead.decision().failures()).isEmpty();
    }

    @Test
    void movesToAClusterWhereAnEarlierLeadHasStartedACopyWithoutAPermit() {
        db.serve();
        shop.publish(DataLead.database("placement: {clusterAffinity: {exclude: [a]}}"), "db b=0.5 a=Excluded");
        db.runs("db", "a", 1);
        db.advanceTo(Transfer.Step.Save);
        shop.reports("db", "b", CopyCondition.Blocked, report -> report);
        Decision stopped = shop.lead.log.stream()
                .filter(decision -> decision.data().containsKey("db")
                        && decision.data()
                                .get("db")
                                .openTransfer()
                                .filter(Transfer::stopsComponent)
                                .isPresent())
                .findFirst()
                .orElseThrow();
        List<Copy> started = stopped.copies().stream()
                .map(copy -> new CopyBuilder()
                        .from(copy)
                        .data(null)
                        .state(copy.cluster().equals("b") ? CopyState.Preparing : CopyState.Retired)
                        .build())
                .toList();
        shop.lead
                .log
                .subList(shop.lead.log.indexOf(stopped), shop.lead.log.size())
                .clear();
        shop.lead.log.add(new DecisionBuilder()
                .from(stopped)
                .data(Map.of())
                .copies(started)
                .build());

        shop.replaceLead();
        shop.lead.says("db", "b", CopyCondition.Gone);
        db.runs("db", "a", 1);

        assertThat(db.move().destination()).isEqualTo("b");
    }
}
