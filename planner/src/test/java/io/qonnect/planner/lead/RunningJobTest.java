package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.BatchJobStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a component whose Job is running in cluster a while the component has a reason to move to cluster b. */
class RunningJobTest {
    private static final JsonNode JOB = JobWishes.job("batch:1");

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void runInA() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(JobWishes.wish(1, JOB));
        lead.sheet("front a=0.9 b=0.5");
        runs(false);
    }

    private void runs(boolean stuck) {
        JobWishes.reports(
                lead,
                "a",
                new BatchJobStatus(List.of(), List.of(new BatchJobStatus.Run("batch", null, JsonHash.of(JOB), stuck))));
    }

    @Test
    void takesNoOfferUntilTheJobHasFinished() {
        lead.sheet("front b=0.9 a=0.1");
        lead.wish(JobWishes.wish(2, JOB));
        lead.sheet("front b=0.9 a=0.1");
        runs(false);
        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending()).isEmpty();

        JobWishes.reports(lead, "a", BatchJobStatus.NONE);
        lead.pass(lead.gap());
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void namesTheJobThatADrainWaitsFor() {
        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending())
                .containsExactly(PendingComponent.of(
                        "front",
                        Map.of(PendingReason.JOB_RUNS.code(), 1),
                        "a is being drained; front stays in a until its Job batch has finished"));

        lead.completes("front", "a");
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void finishesInAClusterThatANewWishExcludes() {
        lead.wish(JobWishes.wish(2, JOB));
        lead.sheet("front b=0.9 a=NotInAffinity");
        assertThat(lead.states()).containsExactly("front@a:Serving");

        lead.completes("front", "a");
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void endsTheJobWhenTheDrainIsForced() {
        lead.declare("a", ClusterRegistration::asDraining);
        lead.declare("a", ClusterRegistration::asForced);
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void doesNotWaitForAJobThatTheWishReplaces() {
        lead.wish(JobWishes.wish(2, JobWishes.job("batch:2")));
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void doesNotWaitForAJobThatCannotStart() {
        runs(true);
        lead.declare("a", ClusterRegistration::asDraining);
        lead.pass(lead.blip());
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void failsOverWithoutWaiting() {
        lead.silence("a");
        lead.pass(lead.lostAfter());
        assertThat(lead.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }
}
