package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A component whose only copy stays broken moves to a cluster on which it works. */
class BrokenCopyTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void clusters() {
        for (String cluster : new String[] {"a", "b", "c", "d"}) {
            stage.cluster(cluster);
        }
    }

    private void movedFromAToB() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9 c=0.51 a=0.5 d=0.4");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    @Test
    void returnsToPreviousCluster() {
        movedFromAToB();
        stage.pass(stage.startDeadline());
        stage.says("front", "b", CopyCondition.Failed);
        stage.pass(stage.progressDeadline().minusMillis(200));
        assertThat(stage.states()).as("its cluster may mend it").containsExactly("front@b:Serving");

        stage.pass(Duration.ofMillis(400));
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("type", "Deadline");
        assertThat(stage.eventCodes()).contains("CopyFailed");

        stage.says("front", "a", CopyCondition.Available);
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
        stage.settle();
        stage.sheet("front b=0.9 c=0.51 a=0.5 d=0.4");
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).as("no way back to where it failed").containsExactly("front@a:Serving");
    }

    /** The leader does not wait for many restarts. */
    @Test
    void returnsSoonWhenCrashingAfterMove() {
        movedFromAToB();
        stage.says("front", "b", CopyCondition.Progressing, "CrashLoopBackOff", "container main ended with 1");
        stage.pass(stage.progressDeadline().dividedBy(4).minusMillis(200));
        assertThat(stage.states()).containsExactly("front@b:Serving");

        stage.pass(Duration.ofMillis(400));
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        assertThat(stage.decision().failures().get("front"))
                .containsEntry("b", "no longer Available in b: container main ended with 1");
    }

    @Test
    void triesNextBestWhenPreviousClusterFails() {
        movedFromAToB();
        stage.says("front", "b", CopyCondition.Failed);
        stage.pass(stage.progressDeadline());
        stage.says("front", "a", CopyCondition.Failed);

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving", "front@c:Preparing");
        stage.says("front", "c", CopyCondition.Failed);
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states())
                .as("after three places it is left alone")
                .containsExactly("front@a:Retired", "front@b:Serving", "front@c:Retired");
        assertThat(stage.decision().failures().get("front")).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void staysDuringShortFailure() {
        movedFromAToB();
        stage.pass(stage.startDeadline());
        int decisions = stage.log.size();
        for (int i = 0; i < 5; i++) {
            stage.says("front", "b", CopyCondition.Failed);
            stage.pass(stage.progressDeadline().dividedBy(2));
            stage.says("front", "b", CopyCondition.Available);
            stage.pass(Duration.ofSeconds(1));
        }
        assertThat(stage.log).hasSize(decisions);
    }

    @Test
    void staysWhileSomePodsAreReady() {
        movedFromAToB();
        stage.hasReady("front", "b", 1);
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).containsExactly("front@b:Serving");

        stage.hasReady("front", "b", 0);
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
    }

    /** The agent reports nothing about pods, so those of the previous wish may still run. */
    @Test
    void staysWhenClusterRejectsNewestWish() {
        movedFromAToB();
        stage.refuses("front", "b", "exceeded quota");
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    @Test
    void staysWithoutFailureWhenNoClusterFits() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        int decisions = stage.log.size();
        stage.says("front", "a", CopyCondition.Failed);
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.log).hasSize(decisions);

        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    /** The consumer fails because its provider does. Only the provider moves, which repairs the consumer. */
    @Test
    void doesNotMoveConsumerOfBrokenProvider() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
        stage.says("front", "a", CopyCondition.Failed);
        stage.says("back", "a", CopyCondition.Failed);
        stage.pass(stage.progressDeadline().plusSeconds(1));

        assertThat(stage.states()).containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving");
        stage.settle();
        assertThat(stage.states()).containsExactly("back@b:Serving", "front@a:Serving");
    }

    @Test
    void stopsExclusiveCopyBeforeMove() {
        stage.watch(5_000, "a", "b", "c", "d");
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.says("front", "a", CopyCondition.Failed);
        stage.pass(stage.progressDeadline().plusSeconds(1));
        assertThat(stage.states()).containsExactly("front@a:Retired");

        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void doesNotTurnToAStrandedCopyThatCameBackBroken() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9 a=0.5");
        stage.says("front", "a", CopyCondition.Failed);
        stage.says("front", "b", CopyCondition.Available);
        stage.says("front", "b", CopyCondition.Failed);
        stage.pass(stage.progressDeadline());
        stage.silence("a");
        assertThat(stage.states()).containsExactly("front@a:Stranded", "front@b:Serving");

        stage.heal("a");
        stage.says("front", "a", CopyCondition.Failed);
        stage.pass(Duration.ofMinutes(5));

        assertThat(stage.eventCodes()).doesNotContain("DecisionsDoNotRest");
        assertThat(stage.states()).containsExactly("front@a:Stranded", "front@b:Serving");

        stage.says("front", "a", CopyCondition.Available);
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
    }
}
