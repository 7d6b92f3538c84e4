package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailoverTest {
    private final LeadFixture fixture = new LeadFixture();

    @BeforeEach
    void fourClusters() {
        fixture.cluster("a");
        fixture.cluster("b");
        fixture.cluster("c");
        fixture.cluster("d");
    }

    private void placedOnA() {
        fixture.wish(ShopWishes.wish(ShopWishes.two().cooldownSeconds(600), 1));
        fixture.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        fixture.settle();
    }

    @Test
    void preparesReplacementInSameDecision() {
        placedOnA();
        fixture.silence("a");

        assertThat(fixture.states())
                .containsExactly("back@a:Stranded", "back@b:Preparing", "front@a:Stranded", "front@b:Preparing");
        assertThat(fixture.decision().trigger()).hasFieldOrPropertyWithValue("type", "ClusterLost");
        assertThat(fixture.the("front", "b").bindings().get(0).cluster()).isEqualTo("b");
        assertThat(fixture.eventCodes()).contains("ClusterSuspected", "ClusterLost", "FailoverStarted");
    }

    /**
     * Reports are unreadable, for example, when the partition leader of the report topic fails. The copies must stay,
     * because the cluster keeps running and only its heartbeats are delayed.
     */
    @Test
    void keepsCopiesWhenReportsAreUnreadable() {
        placedOnA();
        fixture.answerNoQuestions();
        fixture.silence("a");
        assertThat(fixture.eventCodes()).contains("ClusterSuspected");
        assertThat(fixture.states()).containsExactly("back@a:Serving", "front@a:Serving");

        fixture.answerQuestions();
        fixture.pass(Duration.ofSeconds(1));
        assertThat(fixture.states()).contains("front@a:Stranded", "front@b:Preparing");
    }

    /**
     * An agent is replaced, for example, when its node is drained. The copies must stay, because the cluster keeps
     * running.
     */
    @Test
    void keepsCopiesWhileAgentIsReplaced() {
        placedOnA();
        fixture.stopAgent("a");
        fixture.pass(Duration.ofSeconds(3));
        fixture.sheet("front a=NotReady b=0.5", "back a=NotReady b=0.5");
        fixture.pass(Duration.ofSeconds(1));
        assertThat(fixture.states()).containsExactly("back@a:Serving", "front@a:Serving");

        fixture.pass(Duration.ofSeconds(1));
        assertThat(fixture.states()).contains("front@a:Stranded", "front@b:Preparing");
    }

    /**
     * A request to read a cluster's reports is still unanswered when the term ends. The next term must repeat the
     * request.
     */
    @Test
    void requestsReportsAgainInNextTerm() {
        placedOnA();
        fixture.answerNoQuestions();
        fixture.silence("a");
        fixture.endTerm();
        fixture.dropQuestions();
        fixture.lead(6, "term-b");
        fixture.answerQuestions();
        fixture.pass(Duration.ofSeconds(1));
        assertThat(fixture.states()).contains("front@a:Stranded", "front@b:Preparing");
    }

    @Test
    void replacesCopiesWhenApiServerFails() {
        placedOnA();
        fixture.failApiServer("a");
        fixture.pass(Duration.ofSeconds(1));

        assertReplacedWithEvent("the API server of a has not answered its agent for ");

        fixture.healApiServer("a");
        fixture.pass(Duration.ofMillis(300));
        assertThat(fixture.states())
                .containsExactly("back@a:Serving", "back@b:Retired", "front@a:Serving", "front@b:Retired");
        assertThat(fixture.eventCodes()).contains("ClusterReturning", "CopyReturned");
    }

    /**
     * The only cluster returns with a Failed copy. Only a newer wish can repair the copy, so the lead must send that
     * wish to the cluster.
     */
    @Test
    void sendsNewWishToCopyThatReturnedFailed() {
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9");
        fixture.settle();
        fixture.silence("a");
        assertThat(fixture.states()).containsExactly("front@a:Stranded");
        fixture.says("front", "a", CopyCondition.Failed);
        fixture.heal("a");
        fixture.pass(Duration.ofSeconds(2));
        assertThat(fixture.states()).containsExactly("front@a:Stranded");

        fixture.wish(ShopWishes.wish(ShopWishes.one(), 2));
        fixture.sheet("front a=0.9");
        assertThat(fixture.states()).containsExactly("front@a:Preparing");
        assertThat(fixture.the("front", "a").generation()).isEqualTo(2);
    }

    @Test
    void keepsReturnedCopyWhenNewWishFitsNowhere() {
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9");
        fixture.settle();
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 2));
        fixture.sheet("front a=ConstraintViolated");
        fixture.settle();
        assertThat(fixture.the("front", "a").generation()).isEqualTo(1);

        fixture.silence("a");
        assertThat(fixture.states()).containsExactly("front@a:Stranded");
        fixture.heal("a");
        fixture.pass(Duration.ofSeconds(2));

        assertThat(fixture.states()).containsExactly("front@a:Serving");
        assertThat(fixture.the("front", "a").generation()).isEqualTo(1);
    }

    /**
     * A lost cluster misses a command, whose wish is then superseded. When the cluster returns, the copy must get the
     * newest wish, because the missed command can no longer be sent.
     */
    @Test
    void updatesReturnedCopyThatMissedCommand() {
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9");
        fixture.settle();
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 2));
        fixture.sheet("front a=0.9");
        fixture.silence("a");
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 3));
        fixture.sheet("front a=NotReady");
        assertThat(fixture.states()).containsExactly("front@a:Stranded");
        assertThat(fixture.the("front", "a").generation()).isEqualTo(2);

        fixture.heal("a");
        fixture.pass(Duration.ofSeconds(2));
        fixture.sheet("front a=0.9");

        assertThat(fixture.the("front", "a").generation()).isEqualTo(3);
        fixture.settle();
        assertThat(fixture.states()).containsExactly("front@a:Serving");
    }

    @Test
    void toleratesShortApiServerFailure() {
        placedOnA();
        int decided = fixture.log.size();
        for (int i = 0; i < 10; i++) {
            fixture.failApiServer("a");
            fixture.pass(Duration.ofMillis(200));
            fixture.healApiServer("a");
            fixture.pass(Duration.ofMillis(100));
        }
        assertThat(fixture.log).hasSize(decided);
        assertThat(fixture.eventCodes()).doesNotContain("ClusterSuspected");
    }

    @Test
    void placesNothingWhereApiServerFails() {
        fixture.failApiServer("a");
        fixture.pass(Duration.ofMillis(500));
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9 b=0.5");
        assertThat(fixture.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void explainsReplacementWithoutLostCluster() {
        fixture.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(600), 1));
        fixture.sheet("front a=0.9 b=0.5 c=0.2");
        fixture.settle();
        fixture.silence("a");
        assertThat(fixture.decision().choices().get(0).why())
                .containsExactly(
                        "front -> b: it moves because a is lost.",
                        "Why b: it scores higher than c.",
                        "Next best: c, with a score of 0.20 against 0.50.");
    }

    @Test
    void explainsReplacementWithoutAlternative() {
        fixture.register("c", null, true);
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9 b=0.5 c=0.2");
        fixture.silence("a");
        assertThat(fixture.decision().choices().get(0).why())
                .containsExactly(
                        "front -> b: it moves because a is lost.",
                        "Why b: it is the only cluster that can take the component.");
    }

    @Test
    void retiresStrandedCopyOnceReplacementServes() {
        placedOnA();
        fixture.silence("a");
        fixture.says("back", "b", CopyCondition.Available);
        fixture.says("front", "b", CopyCondition.Available);

        assertThat(fixture.states())
                .containsExactly("back@a:Retired", "back@b:Serving", "front@a:Retired", "front@b:Serving");
        assertThat(fixture.the("back", "a").reason()).isEqualTo("its replacement serves in b");

        fixture.pass(Duration.ofSeconds(5));
        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Retired);

        fixture.heal("a");
        fixture.settle();
        assertThat(fixture.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void restoresCopyWhenClusterReturnsFirst() {
        placedOnA();
        fixture.silence("a");
        fixture.heal("a");

        assertThat(fixture.states())
                .containsExactly("back@a:Serving", "back@b:Retired", "front@a:Serving", "front@b:Retired");
        assertThat(fixture.the("back", "a").reason()).isEqualTo("a returned before a replacement was Available");
        assertThat(fixture.decision().trigger())
                .hasFieldOrPropertyWithValue("type", "ClusterReturned")
                .hasFieldOrPropertyWithValue("detail", "a returned with back Available");
        assertThat(fixture.the("front", "a").bindings().get(0).cluster()).isEqualTo("a");
        assertThat(fixture.eventCodes()).contains("ClusterReturning", "CopyReturned");
    }

    @Test
    void awaitsReportOfNewAgentAfterReturn() {
        placedOnA();
        fixture.silence("a");
        fixture.newAgent("a");
        fixture.heal("a");
        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Stranded);

        fixture.says("back", "a", CopyCondition.Available);

        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Serving);
    }

    /**
     * When a cluster reconnects, an outdated report whose delivery was interrupted arrives first. The lead must ignore
     * that report and wait for the current state of the copies.
     */
    @Test
    void ignoresReportFromBeforeLoss() {
        placedOnA();
        fixture.silence("a");
        fixture.says("back", "b", CopyCondition.Progressing);

        fixture.unhush("a");
        fixture.pass(Duration.ofMillis(200));
        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Stranded);
        assertThat(fixture.state("back", "b")).isEqualTo(CopyState.Preparing);
        fixture.says("back", "a", CopyCondition.Progressing);
        fixture.pass(Duration.ofMillis(500));

        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Stranded);
        fixture.says("back", "b", CopyCondition.Available);
        assertThat(fixture.state("back", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void respectsTolerationOfApplication() {
        fixture.wish(ShopWishes.wish(ShopWishes.one().tolerationSeconds(3), 1));
        fixture.sheet("front a=0.9 b=0.5");
        fixture.settle();
        fixture.silence("a");
        assertThat(fixture.states()).containsExactly("front@a:Serving");

        fixture.pass(Duration.ofSeconds(2));
        assertThat(fixture.states()).containsExactly("front@a:Serving");
        fixture.pass(Duration.ofSeconds(1));

        assertThat(fixture.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }

    @Test
    void retiresPreparingCopyOfLostCluster() {
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9 b=0.5");
        fixture.silence("a");

        assertThat(fixture.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(fixture.the("front", "a").reason()).isEqualTo("a was lost before it was Available");
    }

    @Test
    void restoresDrainingCopyWhenTargetIsLost() {
        placedOnA();
        fixture.wish(ShopWishes.wish(ShopWishes.two().cooldownSeconds(600), 2));
        fixture.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");
        fixture.lasts("back", "b");
        fixture.lasts("front", "b");
        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Draining);

        fixture.silence("b");

        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(fixture.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(fixture.the("back", "a").generation()).isEqualTo(2);
        fixture.settle();
        fixture.heal("b");
        fixture.settle();
        assertThat(fixture.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void isPendingUntilAnyClusterReturns() {
        fixture.wish(ShopWishes.wish(ShopWishes.one(), 1));
        fixture.sheet("front a=0.9 d=NotInAffinity");
        fixture.settle();
        fixture.silence("a");

        assertThat(fixture.states()).containsExactly("front@a:Stranded");
        assertThat(fixture.decision().pending().get(0).reasons())
                .containsEntry("NotReady", 1)
                .containsEntry("NotInAffinity", 1);
        assertThat(fixture.eventCodes()).contains("Unschedulable");

        fixture.heal("a");
        assertThat(fixture.states()).containsExactly("front@a:Serving");
        assertThat(fixture.decision().pending()).isEmpty();
    }

    @Test
    void rebindsOnlyConsumersOfLostCopy() {
        fixture.wish(ShopWishes.wish(ShopWishes.two().cooldownSeconds(600), 1));
        fixture.sheet("front a=0.9 b=0.5", "back b=0.9 c=0.5");
        fixture.settle();
        var front = fixture.the("front", "a");
        fixture.silence("b");

        assertThat(fixture.states()).containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving");
        assertThat(fixture.the("front", "a").bindings().get(0).cluster()).isEqualTo("c");
        assertThat(fixture.the("front", "a").stamp()).isGreaterThan(front.stamp());
    }

    @Test
    void stopsFailoverOnMassFailureUntilResume() {
        placedOnA();
        fixture.silence("a", "b", "c");
        assertThat(fixture.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(fixture.eventCodes()).contains("MassFailure");

        fixture.give(new LeadInput.ResumeRequested(null, null, "ops"));
        fixture.drain();

        assertThat(fixture.eventCodes()).contains("Resumed");
        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Stranded);
    }

    @Test
    void reportsMassFailureStopUnderNextLeader() {
        placedOnA();
        fixture.silence("a", "b", "c");
        long said = fixture.eventCodes().stream().filter("MassFailure"::equals).count();

        fixture.endTerm();
        fixture.lead(6, "b");

        assertThat(fixture.eventCodes().stream().filter("MassFailure"::equals)).hasSize((int) said + 1);
    }

    @Test
    void restartsTimeoutsAfterPause() {
        placedOnA();
        fixture.jump(Duration.ofMinutes(1));
        fixture.drain();

        assertThat(fixture.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(fixture.eventCodes()).doesNotContain("ClusterSuspected", "ClusterLost");
    }

    @Test
    void doesNotRestartReplacementOnClosedCluster() {
        LeadFixture five = new LeadFixture();
        List.of("a", "b", "c", "d", "e").forEach(five::cluster);
        five.wish(ShopWishes.wish(ShopWishes.one(), 1));
        five.sheet("front a=0.9 b=0.5");
        five.settle();
        five.silence("a");
        assertThat(five.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
        five.silence("b");
        assertThat(five.states()).containsExactly("front@a:Stranded", "front@b:Retired");

        five.register("b", null, true);
        five.heal("b");
        five.pass(Duration.ofSeconds(3));

        assertThat(five.states()).containsExactly("front@a:Stranded", "front@b:Retired");
        five.register("b", null, false);
        five.pass(Duration.ofSeconds(1));
        assertThat(five.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }

    /**
     * The newest wish allows the component front on no cluster. The copy of front must keep the previous wish, even
     * when its provider fails over.
     */
    @Test
    void keepsEarlierWishWhenNewestExcludesCluster() {
        fixture.wish(ShopWishes.wish(ShopWishes.two(), 1));
        fixture.sheet("front a=0.9", "back b=0.9 c=0.5");
        fixture.settle();
        fixture.wish(ShopWishes.wish(ShopWishes.two(), 2));
        fixture.sheet("front a=NotInAffinity", "back b=0.9 c=0.5");
        fixture.settle();
        assertThat(fixture.the("front", "a").generation()).isEqualTo(1);

        fixture.silence("b");

        assertThat(fixture.states()).containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving");
        assertThat(fixture.the("front", "a").generation()).isEqualTo(1);
        assertThat(fixture.the("front", "a").bindings().get(0).cluster()).isEqualTo("b");
        assertThat(fixture.decision().pending().get(0).message())
                .isEqualTo("a is out: NotInAffinity; no other cluster can take it now;"
                        + " until then it stays bound to what does not run any more");
    }

    @Test
    void keepsEarlierWishOfConsumerThatIsLeaving() {
        fixture.wish(ShopWishes.wish(ShopWishes.two(), 1));
        fixture.sheet("front a=0.9", "back b=0.9 c=0.5");
        fixture.settle();
        fixture.wish(ShopWishes.wish(ShopWishes.two(), 2));
        fixture.sheet("front d=0.9 a=NotInAffinity", "back b=0.9 c=0.5");

        fixture.silence("b");

        assertThat(fixture.states())
                .containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving", "front@d:Preparing");
        assertThat(fixture.the("front", "a").generation()).isEqualTo(1);
    }

    @Test
    void replacesCopiesWhenNoNodeIsReady() {
        placedOnA();
        fixture.failNode("a");
        fixture.pass(Duration.ofSeconds(1));

        assertReplacedWithEvent("a has had no ready node for ");

        fixture.node("a", LeadFixture.NODE, Resources.ZERO);
        fixture.pass(Duration.ofMillis(300));
        assertThat(fixture.state("back", "a")).isEqualTo(CopyState.Serving);
    }

    /**
     * A cluster without nodes must count as alive: an autoscaler may have removed the nodes, and adds new nodes when
     * pods wait.
     */
    @Test
    void treatsClusterWithoutNodesAsAlive() {
        placedOnA();
        fixture.removeNode("a");
        fixture.pass(Duration.ofSeconds(2));

        assertThat(fixture.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(fixture.eventCodes()).doesNotContain("ClusterSuspected");
    }

    @Test
    void reportsUnavailableServingCopyOnce() {
        placedOnA();
        fixture.says("front", "a", CopyCondition.Progressing);
        fixture.pass(fixture.progressDeadline().minusSeconds(1));
        assertThat(fixture.eventCodes()).doesNotContain("CopyNotAvailable");

        fixture.pass(Duration.ofMinutes(1));

        assertThat(fixture.events)
                .filteredOn(e -> e.reason().equals("CopyNotAvailable"))
                .singleElement()
                .satisfies(e ->
                        assertThat(e.message()).isEqualTo("front in a serves, and has not been Available for 15 s"));
    }

    private void assertReplacedWithEvent(String why) {
        assertThat(fixture.states())
                .containsExactly("back@a:Stranded", "back@b:Preparing", "front@a:Stranded", "front@b:Preparing");
        assertThat(fixture.events)
                .filteredOn(e -> e.reason().equals("ClusterLost"))
                .singleElement()
                .satisfies(e -> assertThat(e.message()).startsWith(why).endsWith(" and counts as lost"));
    }

    @Test
    void countsTheRoomOfAStrandedCopyWhenItsReplacementFails() {
        LeadFixture lead = new LeadFixture();
        Resources small = new Resources(150, 1L << 30, 0, 10);
        lead.cluster("a", small);
        lead.cluster("b");
        lead.cluster("c");
        lead.wish(ShopWishes.wish(ShopWishes.one(100), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        lead.node("a", small, new Resources(100, 0, 0, 1));
        lead.silence("a");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.heal("a");
        lead.pauses("front", "b", "Pulling");
        lead.pass(Duration.ofMinutes(1));

        lead.says("front", "b", CopyCondition.Failed);

        assertThat(lead.eventCodes()).doesNotContain("DecisionsDoNotRest");
        assertThat(lead.states()).containsExactly("front@a:Stranded", "front@b:Retired");
    }

    /**
     * A failed copy is kept for its objects while a new wish does not fit. The next wish must be able to reuse that
     * copy's capacity.
     */
    @Test
    void countsTheRoomOfAFailedCopyThatIsKeptForItsObjects() {
        LeadFixture lead = new LeadFixture();
        Resources small = new Resources(150, 1L << 30, 0, 10);
        lead.cluster("a", small);
        lead.cluster("b");
        lead.cluster("c");
        lead.wish(ShopWishes.wish(ShopWishes.one(100), 1));
        lead.sheet("front a=0.9");
        lead.settle();
        lead.node("a", small, new Resources(100, 0, 0, 1));
        lead.silence("a");
        lead.says("front", "a", CopyCondition.Failed);
        lead.wish(ShopWishes.wish(ShopWishes.one(100), 2));
        lead.sheet("front a=0.9");
        lead.heal("a");
        lead.pass(Duration.ofSeconds(30));
        lead.says("front", "a", CopyCondition.Failed);
        lead.node("a", small, new Resources(100, 0, 0, 1));
        lead.pass(Duration.ofMinutes(1));
        lead.wish(ShopWishes.wish(ShopWishes.one(200), 3));
        lead.sheet("front a=0.9");
        assertThat(lead.states()).containsExactly("front@a:Preparing");
        assertThat(lead.decision().pending()).isNotEmpty();

        lead.wish(ShopWishes.wish(ShopWishes.one(100), 4));
        lead.sheet("front a=0.9");

        assertThat(lead.decision().pending()).isEmpty();
        assertThat(lead.the("front", "a").generation()).isEqualTo(4);
    }
}
