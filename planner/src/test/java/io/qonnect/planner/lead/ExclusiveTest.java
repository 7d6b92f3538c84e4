package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests exclusive components. In these tests the watchdog stops a copy after 4 s, with a grace period of 30 s and a
 * margin of 5 s.
 */
class ExclusiveTest {
    private static final Duration BEFORE_THE_FENCE = Duration.ofSeconds(37);

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        lead.cluster("a");
        lead.cluster("b");
        lead.cluster("c");
        lead.watch(4_000, "a", "b", "c");
    }

    private void placedOnA() {
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive().cooldownSeconds(600), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void startsOnlyOnClustersWithWatchdog() {
        lead.unwatch("a");
        lead.unwatch("b");
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        lead.sheet("front a=0.9 b=0.5");
        assertThat(lead.states()).isEmpty();
        assertThat(lead.decision().pending().get(0).reasons()).containsEntry("NoWatchdog", 2);

        lead.watch(4_000, "b");
        lead.drain();
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void startsElsewhereOnlyAfterOldCopyIsGone() {
        placedOnA();
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        lead.sheet("front b=0.9 a=0.5");
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.the("front", "a").reason())
                .isEqualTo("it is exclusive, and stops here before it starts elsewhere");

        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.states()).containsExactly("front@a:Retired");

        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void replacesLostCopyOnlyAfterWatchdogStoppedIt() {
        placedOnA();
        lead.silence("a");
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo(
                        "front may still run in a, which is not heard. It starts elsewhere 39 s after the last heartbeat"
                                + " of a: its watchdog has surely stopped it by then.");
        assertThat(lead.eventCodes()).contains("FenceAwaited").doesNotContain("Unschedulable");

        lead.pass(BEFORE_THE_FENCE);
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        lead.pass(Duration.ofSeconds(1));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(lead.decision().pending()).isEmpty();

        lead.settle();
        lead.heal("a");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    @Test
    void keepsCopyWhenClusterReturnsInTime() {
        placedOnA();
        Copy before = lead.the("front", "a");
        lead.silence("a");
        lead.pass(Duration.ofSeconds(2));
        lead.heal("a");

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.the("front", "a").stamp()).isEqualTo(before.stamp());
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void restartsFencedCopyOnlyByNewCommand() {
        placedOnA();
        Copy before = lead.the("front", "a");
        lead.silence("a");
        lead.pass(Duration.ofSeconds(20));
        lead.heal("a");
        lead.says("front", "a", CopyCondition.Fenced);

        assertThat(lead.states()).containsExactly("front@a:Preparing");
        assertThat(lead.the("front", "a").stamp()).isGreaterThan(before.stamp());
        assertThat(lead.the("front", "a").lastReport())
                .as("it answers what was said after the silence")
                .isNotNull()
                .isNotEqualTo(before.lastReport());
        int decided = lead.log.size();
        lead.saysAt("front", "a", before.stamp(), CopyCondition.Fenced);
        assertThat(lead.log).hasSize(decided);
        lead.says("front", "a", CopyCondition.Available);
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void replacesUnavailableReturnedCopyOnceGone() {
        placedOnA();
        lead.silence("a");
        lead.heal("a");
        lead.silence("a");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.heal("a");
        assertThat(lead.states()).containsExactly("front@a:Preparing");

        lead.pass(Duration.ofSeconds(16));
        assertThat(lead.states()).containsExactly("front@a:Retired");
        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void restartsWaitAfterSingleHeartbeat() {
        placedOnA();
        lead.silence("a");
        lead.pass(BEFORE_THE_FENCE);
        lead.heal("a");
        lead.silence("a");
        lead.pass(BEFORE_THE_FENCE);
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        lead.pass(Duration.ofSeconds(2));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    /**
     * The API server fails while the agent keeps running. The component must not start elsewhere, because without the
     * API server nothing can make the kubelets stop the pods.
     */
    @Test
    void staysWhenOnlyApiServerFails() {
        placedOnA();
        lead.failApiServer("a");
        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        assertThat(lead.decision().pending().get(0).message())
                .startsWith("front may still run in a: the API server of a has not answered its agent, but");
    }

    /**
     * The nodes fail, but the agent's heartbeats keep the watchdog from stopping the pods. Waiting never makes a move
     * safe, so the lead's message must name a remedy instead of a waiting time.
     */
    @Test
    void staysWhenOnlyNodesFailAndNamesRemedy() {
        placedOnA();
        lead.failNode("a");
        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo(
                        "front may still run in a: a has had no ready node, but its agent is heard, so that nothing is"
                                + " sure to stop it there. It starts elsewhere only when a is well again, or is removed as gone for"
                                + " good.");

        lead.silence("a");
        lead.pass(Duration.ofSeconds(40));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void countsSilenceOnlyWhenReportsAreRead() {
        placedOnA();
        lead.silence("a");
        lead.answerNoQuestions();
        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.states()).containsExactly("front@a:Stranded");

        lead.answerQuestions();
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void countsLateHeartbeatFromWhenItIsRead() {
        placedOnA();
        lead.silence("a");
        lead.answerNoQuestions();
        lead.pass(Duration.ofMinutes(2));
        lead.heal("a");
        lead.hush("a");
        lead.answerQuestions();
        lead.pass(BEFORE_THE_FENCE);
        assertThat(lead.states()).doesNotContain("front@b:Preparing");
    }

    @Test
    void startsNothingAfterPauseOfLeader() {
        placedOnA();
        lead.silence("a");
        lead.answerNoQuestions();
        lead.jump(Duration.ofMinutes(5));
        lead.drain();
        assertThat(lead.states()).containsExactly("front@a:Stranded");
    }

    @Test
    void continuesWaitOnStandbyThatReadHeartbeat() {
        placedOnA();
        lead.silence("a");
        lead.pass(Duration.ofSeconds(20));
        lead.endTerm();
        lead.lead(6, "term-b");
        lead.pass(Duration.ofSeconds(17));
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        lead.pass(Duration.ofSeconds(2));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void restartsWaitOnLeaderWithoutHeartbeat() {
        placedOnA();
        lead.silence("a");
        lead.pass(BEFORE_THE_FENCE);

        LeadFixture next = new LeadFixture(lead);
        next.pass(BEFORE_THE_FENCE);
        assertThat(next.states()).containsExactly("front@a:Stranded");
        next.pass(Duration.ofSeconds(3));
        assertThat(next.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void keepsNewCopyUnderNextLeader() {
        placedOnA();
        lead.silence("a");
        lead.pass(Duration.ofSeconds(40));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");

        LeadFixture next = new LeadFixture(lead);
        next.says("front", "b", CopyCondition.Available);
        next.pass(Duration.ofSeconds(5));
        assertThat(next.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    @Test
    void startsNowhereDuringRetirement() {
        placedOnA();
        lead.silence("a");
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.drain();
        assertThat(lead.states()).containsExactly("front@a:Retired");

        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 3));
        lead.sheet("front b=0.9");
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.decision().pending().get(0).reasons()).containsKey("FenceAwaited");

        lead.pass(Duration.ofSeconds(40));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void awaitsClusterOrOperatorWithoutWatchdog() {
        placedOnA();
        lead.unwatch("a");
        lead.silence("a");
        lead.pass(Duration.ofMinutes(5));
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        assertThat(lead.decision().pending().get(0).message())
                .endsWith(
                        "only when a returns, or is removed as gone for good: no watchdog is known to stop it there.");

        lead.declare("a", ClusterRegistration::asForgotten);
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void keepsBindingWhileProviderMoves() {
        lead.wish(ShopWishes.wish(ShopWishes.two().exclusive(), 1));
        lead.sheet("front c=0.9", "back a=0.9 b=0.5");
        lead.settle();
        Copy front = lead.the("front", "c");

        lead.wish(ShopWishes.wish(ShopWishes.two().exclusive(), 2));
        lead.sheet("front c=0.9", "back b=0.9 a=0.5");
        assertThat(lead.states()).containsExactly("back@a:Retired", "front@c:Serving");
        assertThat(lead.the("front", "c").bindings()).isEqualTo(front.bindings());

        lead.says("back", "a", CopyCondition.Gone);
        assertThat(lead.the("front", "c").bindings().get(0).cluster()).isEqualTo("b");
    }

    @Test
    void keepsServingCopyWhenBecomingExclusive() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front b=0.9 a=0.5");
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");

        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 3));
        lead.drain();
        assertThat(lead.states())
                .as("nobody knows yet where the wish wants it")
                .containsExactly("front@a:Serving", "front@b:Preparing");
        lead.sheet("front a=0.9 b=0.5");
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Retired");
    }

    @Test
    void countsFenceOnlyWhenWatchdogKnowsCopy() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        lead.sheet("front a=0.9 b=0.5");
        assertThat(lead.the("front", "a").graceSeconds()).isNull();

        lead.says("front", "a", CopyCondition.Available);
        assertThat(lead.the("front", "a").graceSeconds()).isEqualTo(30);
    }
}
