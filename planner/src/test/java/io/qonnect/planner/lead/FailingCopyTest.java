package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailingCopyTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void fiveClusters() {
        for (String cluster : new String[] {"a", "b", "c", "d", "e"}) {
            lead.cluster(cluster);
        }
    }

    @Test
    void triesNextCandidateWhenFirstStartFails() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Failed);

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(lead.the("front", "a").reason()).isEqualTo("Failed in a: the roll-out failed");
        assertThat(lead.decision().trigger()).hasFieldOrPropertyWithValue("type", "Deadline");
    }

    @Test
    void treatsLateCopyAsFailed() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.pass(lead.progressDeadline().plusMillis(100));

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(lead.the("front", "a").reason()).isEqualTo("not Available in a after 15 s");
    }

    @Test
    void allowsMoreTimeForUnreportedCopy() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.pass(lead.progressDeadline().multipliedBy(2));
        lead.says("front", "a", CopyCondition.Progressing);
        lead.pass(lead.progressDeadline().minusMillis(200));
        assertThat(lead.states()).containsExactly("front@a:Preparing");

        lead.pass(Duration.ofMillis(300));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void extendsDeadlineForManySimultaneousStarts() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.saysOfOthers("a", 25, CopyCondition.Progressing);
        lead.pass(lead.progressDeadline().multipliedBy(2));
        assertThat(lead.states()).containsExactly("front@a:Preparing");

        lead.saysOfOthers("a", 25, CopyCondition.Available);
        lead.pass(lead.progressDeadline());
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void extendsDeadlineForLastCopyOfQueue() {
        lead.saysOfOthers("a", 25, CopyCondition.Progressing);
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.saysOfOthers("a", 25, CopyCondition.Available);

        lead.pass(lead.progressDeadline().multipliedBy(2));
        assertThat(lead.states()).containsExactly("front@a:Preparing");
        lead.pass(lead.progressDeadline().plusMillis(100));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void givesUpCopyThatIsNeverReported() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.pass(lead.progressDeadline().multipliedBy(8).plusMillis(100));

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(lead.the("front", "a").reason()).isEqualTo("a has said nothing of it for 120 s");
    }

    @Test
    void triesOtherClusterWhenObjectIsForeign() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Blocked);
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void keepsLastAttemptRunningWithReason() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        lead.says("front", "a", CopyCondition.Failed);
        lead.says("front", "b", CopyCondition.Failed);
        lead.says("front", "c", CopyCondition.Failed);
        int decisions = lead.log.size();

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Retired", "front@c:Preparing");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("front failed 3 times and is left alone until its spec changes: Failed in a: the roll-out"
                        + " failed; Failed in b: the roll-out failed; Failed in c: the roll-out failed");
        lead.pass(Duration.ofMinutes(1));
        assertThat(lead.log).hasSize(decisions);

        lead.says("front", "c", CopyCondition.Available);
        assertThat(lead.states()).contains("front@c:Serving");
        assertThat(lead.decision().pending()).isEmpty();

        lead.declare("c", ClusterRegistration::asDraining);
        assertThat(lead.states()).contains("front@c:Serving", "front@d:Preparing");
    }

    @Test
    void keepsFailedCopyOnOnlyCandidate() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9");
        lead.says("front", "a", CopyCondition.Failed);

        assertThat(lead.states()).containsExactly("front@a:Preparing");
        assertThat(lead.eventCodes()).contains("CopyFailed");
    }

    @Test
    void keepsOldCopyWhenMoveFailsEverywhere() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front b=0.9 c=0.8 d=0.7 e=0.6 a=0.1");
        lead.says("front", "b", CopyCondition.Failed);
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Retired", "front@c:Preparing");
        lead.says("front", "c", CopyCondition.Failed);
        lead.says("front", "d", CopyCondition.Failed);

        assertThat(lead.states())
                .containsExactly("front@a:Serving", "front@b:Retired", "front@c:Retired", "front@d:Retired");
        assertThat(lead.the("front", "a").generation()).isEqualTo(1);
        assertThat(lead.decision().pending().get(0).reasons()).containsEntry("RepeatedlyFailed", 3);

        lead.wish(ShopWishes.wish(ShopWishes.one(), 3));
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).contains("front@b:Preparing");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void keepsServingCopyDespiteBrokenConstraint() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        lead.settle();
        lead.sheet("front b=0.8 c=0.7 d=0.6 e=0.5 a=ConstraintViolated");
        List.of("b", "c", "d").forEach(cluster -> lead.says("front", cluster, CopyCondition.Failed));

        assertThat(lead.states())
                .containsExactly("front@a:Serving", "front@b:Retired", "front@c:Retired", "front@d:Retired");
        assertThat(lead.decision().pending().get(0).reasons()).containsEntry("RepeatedlyFailed", 3);
    }

    @Test
    void forgetsFailuresForNewWish() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9");
        lead.says("front", "a", CopyCondition.Failed);
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.drain();
        lead.sheet("front a=0.9 b=0.5");

        assertThat(lead.states()).containsExactly("front@a:Preparing");
        assertThat(lead.the("front", "a").generation()).isEqualTo(2);
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void keepsProviderWhenConsumerFailedEarlierWish() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9", "back a=0.9");
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9", "back b=0.9 a=0.5");
        lead.says("front", "a", CopyCondition.Available);
        lead.lasts("back", "b");
        assertThat(lead.the("front", "a").bindings().get(0).cluster()).isEqualTo("b");

        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.says("front", "a", CopyCondition.Failed);
        lead.sheet("front a=0.9", "back b=0.9 a=0.5");
        lead.settle();

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@a:Serving");
        assertThat(lead.eventCodes()).doesNotContain("CopyFailed");
    }

    private void failOnAAndServeOnB() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Failed);
        lead.settle();
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    /**
     * The next leader must remember the failures. Otherwise that leader would stop an exclusive copy for another
     * attempt. Simulation seed 58 covers this case.
     */
    @Test
    void remembersFailuresUnderNextLeader() {
        failOnAAndServeOnB();

        LeadFixture next = new LeadFixture(lead);
        next.settle();
        assertThat(next.states()).containsExactly("front@b:Serving");
        assertThat(next.decision().stamp()).isEqualTo(lead.decision().stamp());
        assertThat(next.eventCodes()).doesNotContain("CopyFailed");

        next.wish(ShopWishes.wish(ShopWishes.one(), 2));
        next.sheet("front a=0.9 b=0.5");
        assertThat(next.states()).contains("front@a:Preparing");
    }

    private void leftAlone() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9");
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front b=0.9 c=0.8 d=0.7 e=0.6 a=0.1");
        List.of("b", "c", "d").forEach(cluster -> lead.says("front", cluster, CopyCondition.Failed));
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void retriesGivenUpComponentOnResume() {
        leftAlone();

        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, lead.decision().stamp(), null));
        lead.drain();

        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().pending()).isEmpty();
        lead.settle();
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    @Test
    void retriesFailedClusterOnResume() {
        failOnAAndServeOnB();
        lead.sheet("front a=0.9 b=0.5");
        lead.pass(Duration.ofMinutes(10));
        assertThat(lead.states()).containsExactly("front@b:Serving");
        assertThat(lead.decision().failures()).containsOnlyKeys("front");

        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, lead.decision().stamp(), null));
        lead.drain();
        assertThat(lead.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        assertThat(lead.decision().failures()).isEmpty();
    }

    @Test
    void recordsWhoResumed() {
        leftAlone();
        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, new Stamp(1, 1), "too late"));
        lead.give(new LeadInput.ResumeRequested(null, null, "no stop holds"));
        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, lead.decision().stamp(), "ops"));

        assertThat(lead.events)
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
        int decisions = lead.log.size();

        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, new Stamp(1, 1), null));
        lead.drain();

        assertThat(lead.log).hasSize(decisions);
        assertThat(lead.decision().pending().get(0).reasons()).containsEntry("RepeatedlyFailed", 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newLeadCarriesOutAResumeWhetherItReadsTheOrderOrTheDecisionsFirst(boolean orderFirst) {
        leftAlone();
        lead.endTerm();
        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, lead.decision().stamp(), null));
        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, new Stamp(1, 1), null));

        LeadFixture next = new LeadFixture(lead, record -> orderFirst);
        next.pass(Duration.ofSeconds(3));

        assertThat(next.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void newLeadDoesNotRepeatAResumeThatWasCarriedOut() {
        leftAlone();
        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, lead.decision().stamp(), null));
        lead.drain();
        lead.says("front", "b", CopyCondition.Failed);

        LeadFixture next = new LeadFixture(lead);
        next.pass(Duration.ofSeconds(3));

        assertThat(next.decision().failures().get("front")).containsKey("b");
    }
}
