package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailingCopyTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void fiveClusters() {
        for (String cluster : new String[] {"a", "b", "c", "d", "e"}) {
            stage.cluster(cluster);
        }
    }

    @Test
    void triesNextCandidateWhenFirstStartFails() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Failed);

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(stage.the("front", "a").reason()).isEqualTo("Failed in a: the roll-out failed");
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("type", "Deadline");
    }

    @Test
    void treatsLateCopyAsFailed() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.pass(stage.progressDeadline().plusMillis(100));

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(stage.the("front", "a").reason()).isEqualTo("not Available in a after 15 s");
    }

    @Test
    void allowsMoreTimeForUnreportedCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.pass(stage.progressDeadline().multipliedBy(2));
        stage.says("front", "a", CopyCondition.Progressing);
        stage.pass(stage.progressDeadline().minusMillis(200));
        assertThat(stage.states()).containsExactly("front@a:Preparing");

        stage.pass(Duration.ofMillis(300));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void extendsDeadlineForManySimultaneousStarts() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.saysOfOthers("a", 25, CopyCondition.Progressing);
        stage.pass(stage.progressDeadline().multipliedBy(2));
        assertThat(stage.states()).containsExactly("front@a:Preparing");

        stage.saysOfOthers("a", 25, CopyCondition.Available);
        stage.pass(stage.progressDeadline());
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void extendsDeadlineForLastCopyOfQueue() {
        stage.saysOfOthers("a", 25, CopyCondition.Progressing);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.saysOfOthers("a", 25, CopyCondition.Available);

        stage.pass(stage.progressDeadline().multipliedBy(2));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        stage.pass(stage.progressDeadline().plusMillis(100));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void givesUpCopyThatIsNeverReported() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.pass(stage.progressDeadline().multipliedBy(8).plusMillis(100));

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(stage.the("front", "a").reason()).isEqualTo("a has said nothing of it for 120 s");
    }

    @Test
    void triesOtherClusterWhenObjectIsForeign() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Blocked);
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void keepsLastAttemptRunningWithReason() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        stage.says("front", "a", CopyCondition.Failed);
        stage.says("front", "b", CopyCondition.Failed);
        stage.says("front", "c", CopyCondition.Failed);
        int decisions = stage.log.size();

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Retired", "front@c:Preparing");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("front failed 3 times and is left alone until its wish changes: Failed in a: the roll-out"
                        + " failed; Failed in b: the roll-out failed; Failed in c: the roll-out failed");
        stage.pass(Duration.ofMinutes(1));
        assertThat(stage.log).hasSize(decisions);

        stage.says("front", "c", CopyCondition.Available);
        assertThat(stage.states()).contains("front@c:Serving");
        assertThat(stage.decision().pending()).isEmpty();

        stage.declare("c", ClusterRegistration::asDraining);
        assertThat(stage.states()).contains("front@c:Serving", "front@d:Preparing");
    }

    @Test
    void keepsFailedCopyOnOnlyCandidate() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.says("front", "a", CopyCondition.Failed);

        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.eventCodes()).contains("CopyFailed");
    }

    @Test
    void keepsOldCopyWhenMoveFailsEverywhere() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9 c=0.8 d=0.7 e=0.6 a=0.1");
        stage.says("front", "b", CopyCondition.Failed);
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired", "front@c:Preparing");
        stage.says("front", "c", CopyCondition.Failed);
        stage.says("front", "d", CopyCondition.Failed);

        assertThat(stage.states())
                .containsExactly("front@a:Serving", "front@b:Retired", "front@c:Retired", "front@d:Retired");
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);
        assertThat(stage.decision().pending().get(0).reasons()).containsEntry("RepeatedlyFailed", 3);

        stage.wish(ShopWishes.wish(ShopWishes.one(), 3));
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).contains("front@b:Preparing");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void keepsServingCopyDespiteBrokenConstraint() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        stage.settle();
        stage.sheet("front b=0.8 c=0.7 d=0.6 e=0.5 a=ConstraintViolated");
        List.of("b", "c", "d").forEach(cluster -> stage.says("front", cluster, CopyCondition.Failed));

        assertThat(stage.states())
                .containsExactly("front@a:Serving", "front@b:Retired", "front@c:Retired", "front@d:Retired");
        assertThat(stage.decision().pending().get(0).reasons()).containsEntry("RepeatedlyFailed", 3);
    }

    @Test
    void forgetsFailuresForNewWish() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.says("front", "a", CopyCondition.Failed);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.drain();
        stage.sheet("front a=0.9 b=0.5");

        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void keepsProviderWhenConsumerFailedEarlierWish() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back a=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9", "back b=0.9 a=0.5");
        stage.says("front", "a", CopyCondition.Available);
        stage.lasts("back", "b");
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("b");

        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.says("front", "a", CopyCondition.Failed);
        stage.sheet("front a=0.9", "back b=0.9 a=0.5");
        stage.settle();

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@a:Serving");
        assertThat(stage.eventCodes()).doesNotContain("CopyFailed");
    }

    private void failOnAAndServeOnB() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Failed);
        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    /** An exclusive copy would be stopped for another attempt. Simulation, seed 58. */
    @Test
    void remembersFailuresUnderNextLeader() {
        failOnAAndServeOnB();

        LeadFixture next = new LeadFixture(stage);
        next.settle();
        assertThat(next.states()).containsExactly("front@b:Serving");
        assertThat(next.decision().stamp()).isEqualTo(stage.decision().stamp());
        assertThat(next.eventCodes()).doesNotContain("CopyFailed");

        next.wish(ShopWishes.wish(ShopWishes.one(), 2));
        next.sheet("front a=0.9 b=0.5");
        assertThat(next.states()).contains("front@a:Preparing");
    }

    private void leftAlone() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9 c=0.8 d=0.7 e=0.6 a=0.1");
        List.of("b", "c", "d").forEach(cluster -> stage.says("front", cluster, CopyCondition.Failed));
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void retriesGivenUpComponentOnResume() {
        leftAlone();

        stage.give(new Input.ResumeRequested(LeadFixture.APP, stage.decision().stamp()));
        stage.drain();

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(stage.decision().pending()).isEmpty();
        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    @Test
    void retriesFailedClusterOnResume() {
        failOnAAndServeOnB();
        stage.sheet("front a=0.9 b=0.5");
        stage.pass(Duration.ofMinutes(10));
        assertThat(stage.states()).containsExactly("front@b:Serving");
        assertThat(stage.decision().failures()).containsOnlyKeys("front");

        stage.give(new Input.ResumeRequested(LeadFixture.APP, stage.decision().stamp()));
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        assertThat(stage.decision().failures()).isEmpty();
    }

    @Test
    void recordsWhoResumed() {
        leftAlone();
        stage.give(new Input.ResumeRequested(LeadFixture.APP, new Stamp(1, 1), "too late"));
        stage.give(new Input.ResumeRequested(null, null, "no stop holds"));
        stage.give(new Input.ResumeRequested(LeadFixture.APP, stage.decision().stamp(), "ops"));

        assertThat(stage.events)
                .filteredOn(event -> event.reason().equals("Resumed"))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.author()).isEqualTo("ops");
                    assertThat(event.message()).isEqualTo("shop/shop is resumed by ops.");
                });
    }

    @Test
    void ignoresResumeForOutdatedDecision() {
        leftAlone();
        int decisions = stage.log.size();

        stage.give(new Input.ResumeRequested(LeadFixture.APP, new Stamp(1, 1)));
        stage.drain();

        assertThat(stage.log).hasSize(decisions);
        assertThat(stage.decision().pending().get(0).reasons()).containsEntry("RepeatedlyFailed", 3);
    }
}
