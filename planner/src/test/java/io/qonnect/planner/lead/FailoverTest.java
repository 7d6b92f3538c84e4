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
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void fourClusters() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
        stage.cluster("d");
    }

    private void placedOnA() {
        stage.wish(ShopWishes.wish(ShopWishes.two().cooldownSeconds(600), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
    }

    @Test
    void preparesReplacementInSameDecision() {
        placedOnA();
        stage.silence("a");

        assertThat(stage.states())
                .containsExactly("back@a:Stranded", "back@b:Preparing", "front@a:Stranded", "front@b:Preparing");
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("type", "ClusterLost");
        assertThat(stage.the("front", "b").bindings().get(0).cluster()).isEqualTo("b");
        assertThat(stage.eventCodes()).contains("ClusterSuspected", "ClusterLost", "FailoverStarted");
    }

    /**
     * For example, after the loss of the broker that led the report topic: the cluster keeps running, and only its
     * heartbeats are delayed.
     */
    @Test
    void keepsCopiesWhenReportsAreUnreadable() {
        placedOnA();
        stage.answerNoQuestions();
        stage.silence("a");
        assertThat(stage.eventCodes()).contains("ClusterSuspected");
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");

        stage.answerQuestions();
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).contains("front@a:Stranded", "front@b:Preparing");
    }

    /** For example, when the agent's node is drained. The cluster keeps running. */
    @Test
    void keepsCopiesWhileAgentIsReplaced() {
        placedOnA();
        stage.stopAgent("a");
        stage.pass(Duration.ofSeconds(3));
        stage.sheet("front a=NotReady b=0.5", "back a=NotReady b=0.5");
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");

        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).contains("front@a:Stranded", "front@b:Preparing");
    }

    /** An answer requested in one term does not count in the next. */
    @Test
    void requestsReportsAgainInNextTerm() {
        placedOnA();
        stage.answerNoQuestions();
        stage.silence("a");
        stage.endTerm();
        stage.dropQuestions();
        stage.lead(6, "term-b");
        stage.answerQuestions();
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).contains("front@a:Stranded", "front@b:Preparing");
    }

    @Test
    void replacesCopiesWhenApiServerFails() {
        placedOnA();
        stage.failApiServer("a");
        stage.pass(Duration.ofSeconds(1));

        assertReplacedWithEvent("the API server of a has not answered its agent for ");

        stage.healApiServer("a");
        stage.pass(Duration.ofMillis(300));
        assertThat(stage.states())
                .containsExactly("back@a:Serving", "back@b:Retired", "front@a:Serving", "front@b:Retired");
        assertThat(stage.eventCodes()).contains("ClusterReturning", "CopyReturned");
    }

    /**
     * The copy came back Failed and there is no other cluster. Only a newer wish can repair it, so that wish must reach
     * the cluster.
     */
    @Test
    void sendsNewWishToCopyThatReturnedFailed() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.silence("a");
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        stage.says("front", "a", CopyCondition.Failed);
        stage.heal("a");
        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.states()).containsExactly("front@a:Stranded");

        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front a=0.9");
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);
    }

    @Test
    void keepsReturnedCopyWhenNewWishFitsNowhere() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front a=ConstraintViolated");
        stage.settle();
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);

        stage.silence("a");
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        stage.heal("a");
        stage.pass(Duration.ofSeconds(2));

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);
    }

    /** That command cannot be sent any more, because its wish is no longer the newest. */
    @Test
    void updatesReturnedCopyThatMissedCommand() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front a=0.9");
        stage.silence("a");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 3));
        stage.sheet("front a=NotReady");
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);

        stage.heal("a");
        stage.pass(Duration.ofSeconds(2));
        stage.sheet("front a=0.9");

        assertThat(stage.the("front", "a").generation()).isEqualTo(3);
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void toleratesShortApiServerFailure() {
        placedOnA();
        int decided = stage.log.size();
        for (int i = 0; i < 10; i++) {
            stage.failApiServer("a");
            stage.pass(Duration.ofMillis(200));
            stage.healApiServer("a");
            stage.pass(Duration.ofMillis(100));
        }
        assertThat(stage.log).hasSize(decided);
        assertThat(stage.eventCodes()).doesNotContain("ClusterSuspected");
    }

    @Test
    void placesNothingWhereApiServerFails() {
        stage.failApiServer("a");
        stage.pass(Duration.ofMillis(500));
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void explainsReplacementWithoutLostCluster() {
        stage.wish(ShopWishes.wish(ShopWishes.one().cooldownSeconds(600), 1));
        stage.sheet("front a=0.9 b=0.5 c=0.2");
        stage.settle();
        stage.silence("a");
        assertThat(stage.decision().choices().get(0).why())
                .containsExactly(
                        "front -> b: total 0.50 against 0.20 of c.",
                        "Nearest: c, 0.30 behind.",
                        "Passed over: a is Lost");
    }

    @Test
    void explainsReplacementWithoutAlternative() {
        stage.register("c", null, true);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5 c=0.2");
        stage.silence("a");
        assertThat(stage.decision().choices().get(0).why())
                .containsExactly(
                        "front -> b: the only feasible cluster, so nothing is compared.", "Passed over: a is Lost");
    }

    @Test
    void retiresStrandedCopyOnceReplacementServes() {
        placedOnA();
        stage.silence("a");
        stage.says("back", "b", CopyCondition.Available);
        stage.says("front", "b", CopyCondition.Available);

        assertThat(stage.states())
                .containsExactly("back@a:Retired", "back@b:Serving", "front@a:Retired", "front@b:Serving");
        assertThat(stage.the("back", "a").reason()).isEqualTo("its replacement serves in b");

        stage.pass(Duration.ofSeconds(5));
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Retired);

        stage.heal("a");
        stage.settle();
        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void restoresCopyWhenClusterReturnsFirst() {
        placedOnA();
        stage.silence("a");
        stage.heal("a");

        assertThat(stage.states())
                .containsExactly("back@a:Serving", "back@b:Retired", "front@a:Serving", "front@b:Retired");
        assertThat(stage.the("back", "a").reason()).isEqualTo("a returned before a replacement was Available");
        assertThat(stage.decision().trigger())
                .hasFieldOrPropertyWithValue("type", "ClusterReturned")
                .hasFieldOrPropertyWithValue("detail", "a returned with back Available");
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("a");
        assertThat(stage.eventCodes()).contains("ClusterReturning", "CopyReturned");
    }

    @Test
    void awaitsReportOfNewAgentAfterReturn() {
        placedOnA();
        stage.silence("a");
        stage.newAgent("a");
        stage.heal("a");
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Stranded);

        stage.says("back", "a", CopyCondition.Available);

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
    }

    /**
     * When a cluster is connected again, the interrupted report arrives first and alone. The present state of its
     * copies follows.
     */
    @Test
    void ignoresReportFromBeforeLoss() {
        placedOnA();
        stage.silence("a");
        stage.says("back", "b", CopyCondition.Progressing);

        stage.unhush("a");
        stage.pass(Duration.ofMillis(200));
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Stranded);
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Preparing);
        stage.says("back", "a", CopyCondition.Progressing);
        stage.pass(Duration.ofMillis(500));

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Stranded);
        stage.says("back", "b", CopyCondition.Available);
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void respectsTolerationOfApplication() {
        stage.wish(ShopWishes.wish(ShopWishes.one().tolerationSeconds(3), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.silence("a");
        assertThat(stage.states()).containsExactly("front@a:Serving");

        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.states()).containsExactly("front@a:Serving");
        stage.pass(Duration.ofSeconds(1));

        assertThat(stage.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }

    @Test
    void retiresPreparingCopyOfLostCluster() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.silence("a");

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(stage.the("front", "a").reason()).isEqualTo("a was lost before it was Available");
    }

    @Test
    void restoresDrainingCopyWhenTargetIsLost() {
        placedOnA();
        stage.wish(ShopWishes.wish(ShopWishes.two().cooldownSeconds(600), 2));
        stage.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");
        stage.lasts("back", "b");
        stage.lasts("front", "b");
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Draining);

        stage.silence("b");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.the("back", "a").generation()).isEqualTo(2);
        stage.settle();
        stage.heal("b");
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void isPendingUntilAnyClusterReturns() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 d=NotInAffinity");
        stage.settle();
        stage.silence("a");

        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.decision().pending().get(0).reasons())
                .containsEntry("NotReady", 1)
                .containsEntry("NotInAffinity", 1);
        assertThat(stage.eventCodes()).contains("Unschedulable");

        stage.heal("a");
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void rebindsOnlyConsumersOfLostCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.two().cooldownSeconds(600), 1));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 c=0.5");
        stage.settle();
        var front = stage.the("front", "a");
        stage.silence("b");

        assertThat(stage.states()).containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving");
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("c");
        assertThat(stage.the("front", "a").stamp()).isGreaterThan(front.stamp());
    }

    @Test
    void stopsFailoverOnMassFailureUntilResume() {
        placedOnA();
        stage.silence("a", "b", "c");
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(stage.eventCodes()).contains("MassFailure");

        stage.give(new Input.ResumeRequested(null, null, "ops"));
        stage.drain();

        assertThat(stage.eventCodes()).contains("Resumed");
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Stranded);
    }

    @Test
    void reportsMassFailureStopUnderNextLeader() {
        placedOnA();
        stage.silence("a", "b", "c");
        long said = stage.eventCodes().stream().filter("MassFailure"::equals).count();

        stage.endTerm();
        stage.lead(6, "b");

        assertThat(stage.eventCodes().stream().filter("MassFailure"::equals)).hasSize((int) said + 1);
    }

    @Test
    void restartsTimeoutsAfterPause() {
        placedOnA();
        stage.jump(Duration.ofMinutes(1));
        stage.drain();

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(stage.eventCodes()).doesNotContain("ClusterSuspected", "ClusterLost");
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
     * The newest wish allows front on no cluster, so front keeps the previous wish, whatever happens to its provider.
     */
    @Test
    void keepsEarlierWishWhenNewestExcludesCluster() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back b=0.9 c=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=NotInAffinity", "back b=0.9 c=0.5");
        stage.settle();
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);

        stage.silence("b");

        assertThat(stage.states()).containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("b");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("a is out: NotInAffinity; no other cluster can take it now;"
                        + " until then it stays bound to what does not run any more");
    }

    @Test
    void keepsEarlierWishOfConsumerThatIsLeaving() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back b=0.9 c=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front d=0.9 a=NotInAffinity", "back b=0.9 c=0.5");

        stage.silence("b");

        assertThat(stage.states())
                .containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving", "front@d:Preparing");
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);
    }

    @Test
    void replacesCopiesWhenNoNodeIsReady() {
        placedOnA();
        stage.failNode("a");
        stage.pass(Duration.ofSeconds(1));

        assertReplacedWithEvent("a has had no ready node for ");

        stage.node("a", LeadFixture.NODE, Resources.ZERO);
        stage.pass(Duration.ofMillis(300));
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
    }

    /** An autoscaler may have removed the nodes, and adds some when pods wait for them. */
    @Test
    void treatsClusterWithoutNodesAsAlive() {
        placedOnA();
        stage.removeNode("a");
        stage.pass(Duration.ofSeconds(2));

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(stage.eventCodes()).doesNotContain("ClusterSuspected");
    }

    @Test
    void reportsUnavailableServingCopyOnce() {
        placedOnA();
        stage.says("front", "a", CopyCondition.Progressing);
        stage.pass(stage.progressDeadline().minusSeconds(1));
        assertThat(stage.eventCodes()).doesNotContain("CopyNotAvailable");

        stage.pass(Duration.ofMinutes(1));

        assertThat(stage.events)
                .filteredOn(e -> e.reason().equals("CopyNotAvailable"))
                .singleElement()
                .satisfies(e ->
                        assertThat(e.message()).isEqualTo("front in a serves, and has not been Available for 15 s"));
    }

    private void assertReplacedWithEvent(String why) {
        assertThat(stage.states())
                .containsExactly("back@a:Stranded", "back@b:Preparing", "front@a:Stranded", "front@b:Preparing");
        assertThat(stage.events)
                .filteredOn(e -> e.reason().equals("ClusterLost"))
                .singleElement()
                .satisfies(e -> assertThat(e.message()).startsWith(why).endsWith(" and counts as Lost"));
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

    /** The copy is kept for its objects while a version does not fit, and must not take the room of the next version. */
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
