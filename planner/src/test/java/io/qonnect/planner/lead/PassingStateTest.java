package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rule that a gap in the reports, or a short failure, ends no wait. */
class PassingStateTest {
    private static final ApplicationSpec BATCH = spec("", component("batch", "", job("bill")));
    private static final ApplicationSpec WEB = spec("", component("web", "", deployment("web")));

    private final DocumentLead shop = new DocumentLead();

    private void jobRuns(boolean stuck) {
        String hash = JsonHash.of(BATCH.components().get(0).manifests().get(0));
        shop.reports(
                "batch",
                "a",
                report -> report.withWork(
                        new BatchJobStatus(List.of(), List.of(new BatchJobStatus.Run("bill", null, hash, stuck)))));
    }

    private void moveWaitsForJob() {
        shop.publish(BATCH, "batch a=0.9 b=0.5");
        jobRuns(false);
        shop.publish(BATCH, "batch b=0.9 a=0.1");
        jobRuns(false);
        shop.lead.declare("a", ClusterRegistration::asDraining);
    }

    private void assertJobNeverRanInB() {
        assertThat(shop.lead.log).noneMatch(decision -> decision.copy("batch", "b") != null);
    }

    @Test
    void jobIsNotRepeatedForAGapBeforeItsCompletion() {
        moveWaitsForJob();

        shop.reports("batch", "a", report -> report);
        shop.lead.pass(Duration.ofMillis(500));
        shop.reports("batch", "a", ComponentReport::complete);
        shop.lead.pass(shop.lead.blip());

        assertJobNeverRanInB();
    }

    @Test
    void jobIsNotCutForBeingStuckAMoment() {
        moveWaitsForJob();

        jobRuns(true);
        shop.lead.pass(shop.lead.blip().dividedBy(2));
        jobRuns(false);
        shop.lead.pass(shop.lead.blip());

        assertJobNeverRanInB();
    }

    @Test
    void jobIsNotRepeatedWhenANewLeadFindsItsCompletionAndANewWish() {
        shop.publish(BATCH, "batch a=0.9 b=0.5");
        jobRuns(false);
        shop.lead.endTerm();
        shop.reports("batch", "a", ComponentReport::complete);
        shop.publish(BATCH, "batch b=0.9 a=TierMismatch");

        shop.replaceLead();
        shop.reports("batch", "a", ComponentReport::complete);

        assertJobNeverRanInB();
        assertThat(shop.lead.decision().choices().get(0).done()).isNotNull();
    }

    @Test
    void jobIsNotRepeatedWhenItsClusterIsLostRightAfterItsCompletionAndANewWish() {
        shop.publish(BATCH, "batch a=0.9 b=0.5");
        jobRuns(false);
        shop.lead.endTerm();
        shop.reports("batch", "a", ComponentReport::complete);
        shop.publish(BATCH, "batch b=0.9 a=0.1");
        shop.replaceLead();

        shop.loseCluster("a");

        assertJobNeverRanInB();
    }

    @Test
    void changedJobRunsInItsNewClusterAlthoughTheOldOneHasJustCompleted() {
        shop.publish(BATCH, "batch a=0.9 b=0.5");
        jobRuns(false);
        shop.lead.endTerm();
        shop.reports("batch", "a", ComponentReport::complete);
        shop.publish(spec("", component("batch", "", job("other"))), "batch b=0.9 a=TierMismatch");

        shop.replaceLead();

        assertThat(shop.states()).contains("batch@b:Preparing");
    }

    private void address(String cluster, CopyCondition condition, String... addresses) {
        shop.reports(
                "web", cluster, condition, report -> report.withEntries(Map.of("Service/web", List.of(addresses))));
    }

    private void moveWaitsForAddress() {
        shop.publish(WEB, "web a=0.9 b=0.5");
        address("a", CopyCondition.Available, "192.0.2.1");
        shop.publish(WEB, "web b=0.9 a=TierMismatch");
        address("b", CopyCondition.Available);
        shop.lead.pass(shop.lead.steadyFor().multipliedBy(2));
        assertMoveWaits();
    }

    private void assertMoveWaits() {
        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Preparing");
    }

    @Test
    void addressSurvivesAReadinessFailure() {
        moveWaitsForAddress();

        address("a", CopyCondition.Progressing, "192.0.2.1");
        shop.lead.pass(shop.lead.blip().dividedBy(2));
        address("a", CopyCondition.Available, "192.0.2.1");
        shop.lead.pass(shop.lead.blip());
        assertMoveWaits();

        address("b", CopyCondition.Available, "192.0.2.2");
        assertThat(shop.states()).containsExactly("web@a:Draining", "web@b:Serving");
    }

    @Test
    void addressSurvivesAReadinessFailureWhileTheMoveIsWithdrawn() {
        moveWaitsForAddress();

        address("a", CopyCondition.Progressing, "192.0.2.1");
        shop.publish(WEB, "web a=0.9 b=TierMismatch");
        address("a", CopyCondition.Progressing, "192.0.2.1");

        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Retired");
    }

    @Test
    void addressSurvivesAReportThatLacksIt() {
        moveWaitsForAddress();

        address("a", CopyCondition.Available);
        shop.lead.pass(Duration.ofSeconds(1));

        assertMoveWaits();
    }

    @Test
    void addressSurvivesLateHeartbeats() {
        moveWaitsForAddress();

        shop.lead.hush("a");
        shop.lead.pass(shop.lead.suspectedAfter().plusMillis(100));
        assertThat(shop.lead.eventCodes()).contains("ClusterSuspected");

        assertMoveWaits();
    }

    @Test
    void lastingFailureEndsTheWaitButARecoveredAddressIsNotDeleted() {
        moveWaitsForAddress();

        address("a", CopyCondition.Progressing, "192.0.2.1");
        shop.lead.pass(shop.lead.blip().plusMillis(200));
        assertThat(shop.states()).containsExactly("web@a:Draining", "web@b:Serving");

        address("a", CopyCondition.Available, "192.0.2.1");
        shop.lead.pass(shop.lead.drainGrace().multipliedBy(3));
        assertThat(shop.states()).containsExactly("web@a:Draining", "web@b:Serving");

        shop.lead.pass(shop.lead.startDeadline());
        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Retired");
    }

    @Test
    void addressSurvivesItsHandOverToAComponentInAnotherCluster() {
        shop.publish(WEB, "web a=0.9 b=0.5");
        address("a", CopyCondition.Available, "192.0.2.1");

        shop.publish(spec("", component("site", "", deployment("web"))), "site b=0.9 a=TierMismatch");
        shop.reports("site", "b", report -> report.withEntries(Map.of("Service/web", List.of())));
        shop.lead.pass(shop.lead.progressDeadline());
        assertThat(shop.states()).containsExactly("site@b:Serving", "web@a:Serving");

        shop.reports("site", "b", report -> report.withEntries(Map.of("Service/web", List.of("192.0.2.2"))));
        assertThat(shop.states()).containsExactly("site@b:Serving", "web@a:Retired");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pods \"web-1\" is forbidden: minimum cpu usage per Container is 50m, but request is 5m",
                "Pod \"web-1\" is invalid: spec.containers[0].resources.requests: Invalid value: \"1\": must be less than or equal to cpu limit"
            })
    void lastingRefusalByALimitRangeEndsTheWaitEarly(String refusal) {
        shop.publish(WEB, "web a=0.9 b=0.5");
        shop.lead.says("web", "a", CopyCondition.Progressing, "FailedCreate", "web: " + refusal);

        shop.lead.pass(shop.lead.progressDeadline().dividedBy(4).plusSeconds(1));

        assertThat(shop.states()).containsExactly("web@a:Retired", "web@b:Preparing");
    }

    @Test
    void jobInALostClusterIsNotSaidToRunWhileScoresAreAwaited() {
        moveWaitsForJob();
        shop.publish(new Application(LeadFixture.APP, BATCH).wish(3));
        assertThat(shop.pending("batch")).contains("JobRuns");

        shop.loseCluster("a");

        assertThat(shop.pending("batch")).doesNotContain("JobRuns");
    }
}
