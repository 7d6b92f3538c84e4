package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Pending;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A Job runs in a, and its component has a reason to move to b. */
class RunningJobTest {
    private static final JsonNode JOB = JobWishes.job("batch:1");

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void runInA() {
        stage.cluster("a");
        stage.cluster("b");
        stage.wish(JobWishes.wish(1, JOB));
        stage.sheet("front a=0.9 b=0.5");
        runs(false);
    }

    private void runs(boolean stuck) {
        JobWishes.reports(
                stage, "a", new Work(List.of(), List.of(new Work.Run("batch", null, JsonHash.of(JOB), stuck))));
    }

    @Test
    void takesNoOfferUntilTheJobHasFinished() {
        stage.sheet("front b=0.9 a=0.1");
        stage.wish(JobWishes.wish(2, JOB));
        stage.sheet("front b=0.9 a=0.1");
        runs(false);
        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending()).isEmpty();

        JobWishes.reports(stage, "a", Work.NONE);
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void namesTheJobThatADrainWaitsFor() {
        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending())
                .containsExactly(new Pending(
                        "front",
                        Map.of(Pending.JOB_RUNS, 1),
                        "a is being drained; front stays in a until its Job batch has finished"));

        stage.completes("front", "a");
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void finishesInAClusterThatANewWishExcludes() {
        stage.wish(JobWishes.wish(2, JOB));
        stage.sheet("front b=0.9 a=NotInAffinity");
        assertThat(stage.states()).containsExactly("front@a:Serving");

        stage.completes("front", "a");
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void endsTheJobWhenTheDrainIsForced() {
        stage.declare("a", ClusterRegistration::asDraining);
        stage.declare("a", ClusterRegistration::asForced);
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void doesNotWaitForAJobThatTheWishReplaces() {
        stage.wish(JobWishes.wish(2, JobWishes.job("batch:2")));
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void doesNotWaitForAJobThatCannotStart() {
        runs(true);
        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void failsOverWithoutWaiting() {
        stage.silence("a");
        stage.pass(stage.lostAfter());
        assertThat(stage.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }
}
