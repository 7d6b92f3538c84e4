package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A working copy is replaced only by a steady one, and serves again if that fails. */
class SuccessorTest {
    private static final Duration MOMENT = Duration.ofMillis(200);

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void moveFromAToB() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9 a=0.5");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void servesOnlyAfterSteadyPeriod() {
        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.steadyFor().minus(MOMENT));
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Preparing);

        stage.pass(MOMENT);
        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Serving");
    }

    @Test
    void restartsSteadyPeriodAfterFailure() {
        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.steadyFor().minus(MOMENT));
        stage.says("front", "b", CopyCondition.Progressing);
        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.steadyFor().minus(MOMENT));
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Preparing);

        stage.pass(MOMENT);
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void restartsSteadyPeriodAfterSilence() {
        stage.says("front", "b", CopyCondition.Available);
        stage.hush("b");
        stage.pass(Duration.ofMillis(600));
        stage.unhush("b");
        stage.pass(stage.steadyFor().minus(MOMENT));
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Preparing);

        stage.pass(MOMENT.multipliedBy(2));
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void restartsSteadyPeriodUnderNextLeader() {
        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.steadyFor().minus(MOMENT));

        LeadFixture next = new LeadFixture(stage);
        next.pass(MOMENT.multipliedBy(2));
        assertThat(next.state("front", "b")).isEqualTo(CopyState.Preparing);
        next.pass(next.steadyFor());
        assertThat(next.state("front", "b")).isEqualTo(CopyState.Serving);
    }

    /** The new leader has read that the old copy is Available, but cannot know yet whether that is still true. */
    @Test
    void requiresSteadyPeriodAfterStart() {
        stage.says("front", "b", CopyCondition.Progressing);
        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofMillis(100));
        next.says("front", "b", CopyCondition.Available);
        assertThat(next.states()).containsExactly("front@a:Serving", "front@b:Preparing");

        next.pass(next.steadyFor().plus(MOMENT));
        assertThat(next.state("front", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void servesImmediatelyWhenOldCopyIsBroken() {
        stage.says("front", "a", CopyCondition.Progressing);
        stage.says("front", "b", CopyCondition.Available);
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Serving);
    }

    /** During a roll-out, also one that is stuck, a copy is not Available although its pods answer. */
    @Test
    void requiresSteadyPeriodWhileOldCopyRollsOut() {
        stage.hasReady("front", "a", 2);
        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.steadyFor().minus(MOMENT));
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Preparing);

        stage.pass(MOMENT);
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void restoresOldCopyThatRollsOutWhenSuccessorFailsInGrace() {
        stage.hasReady("front", "a", 2);
        stage.lasts("front", "b");

        stage.says("front", "b", CopyCondition.Progressing, "CrashLoopBackOff", "container main ended with 1");

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired");
    }

    /** The successor crashes shortly after every start. The old copy must serve all the time. */
    @Test
    void givesUpSuccessorThatKeepsCrashing() {
        for (int i = 0; i < 3; i++) {
            stage.says("front", "b", CopyCondition.Available);
            stage.pass(MOMENT);
            assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
            stage.says("front", "b", CopyCondition.Progressing, "CrashLoopBackOff", "container main ended with 1");
        }
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired");
        assertThat(stage.the("front", "b").reason()).isEqualTo("no longer Available in b: container main ended with 1");
        assertThat(stage.eventCodes()).contains("CopyFailed");
    }

    @Test
    void restoresOldCopyWhenSuccessorFailsInGrace() {
        stage.lasts("front", "b");
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Draining);
        stage.pass(MOMENT);

        stage.says("front", "b", CopyCondition.Progressing, "CrashLoopBackOff", "container main ended with 1");

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired");
        assertThat(stage.the("front", "b").reason()).isEqualTo("no longer Available in b: container main ended with 1");
        assertThat(stage.decision().failures()).containsOnlyKeys("front");
        assertThat(stage.eventCodes()).contains("CopyFailed");
        stage.settle();
        stage.sheet("front b=0.9 a=0.5");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    /** The new leader does not know what the previous one saw, only that the copy is not Available now. */
    @Test
    void keepsOldCopyUnderNextLeader() {
        stage.lasts("front", "b");
        stage.says("front", "a", CopyCondition.Available);
        LeadFixture next = new LeadFixture(stage);
        next.says("front", "b", CopyCondition.Progressing);
        next.pass(next.drainGrace().multipliedBy(3));
        assertThat(next.states()).contains("front@a:Serving");
    }

    @Test
    void drainsToNextBestWhenFirstFails() {
        stage.lasts("front", "b");
        stage.settle();
        stage.sheet("front b=0.9 a=0.8 c=0.7");
        stage.declare("b", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        stage.lasts("front", "a");
        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Draining);

        stage.says("front", "a", CopyCondition.Progressing);
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving", "front@c:Preparing");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@c:Serving");
    }
}
