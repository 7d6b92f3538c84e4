package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Exclusive components: the watchdog stops them after 4 s, with 30 s of grace and a margin of 5 s. */
class ExclusiveTest {
    private static final Duration BEFORE_THE_FENCE = Duration.ofSeconds(37);

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
        stage.watch(4_000, "a", "b", "c");
    }

    private void placedOnA() {
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive().cooldownSeconds(600), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void startsOnlyOnClustersWithWatchdog() {
        stage.unwatch("a");
        stage.unwatch("b");
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.states()).isEmpty();
        assertThat(stage.decision().pending().get(0).reasons()).containsEntry("NoWatchdog", 2);

        stage.watch(4_000, "b");
        stage.drain();
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void startsElsewhereOnlyAfterOldCopyIsGone() {
        placedOnA();
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        stage.sheet("front b=0.9 a=0.5");
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.the("front", "a").reason())
                .isEqualTo("it is exclusive, and stops here before it starts elsewhere");

        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.states()).containsExactly("front@a:Retired");

        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void replacesLostCopyOnlyAfterWatchdogStoppedIt() {
        placedOnA();
        stage.silence("a");
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo(
                        "front may still run in a, which is not heard. It starts elsewhere 39 s after the last heartbeat"
                                + " of a: its watchdog has surely stopped it by then.");
        assertThat(stage.eventCodes()).contains("FenceAwaited").doesNotContain("Unschedulable");

        stage.pass(BEFORE_THE_FENCE);
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
        assertThat(stage.decision().pending()).isEmpty();

        stage.settle();
        stage.heal("a");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    @Test
    void keepsCopyWhenClusterReturnsInTime() {
        placedOnA();
        Copy before = stage.the("front", "a");
        stage.silence("a");
        stage.pass(Duration.ofSeconds(2));
        stage.heal("a");

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").stamp()).isEqualTo(before.stamp());
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void restartsFencedCopyOnlyByNewCommand() {
        placedOnA();
        Copy before = stage.the("front", "a");
        stage.silence("a");
        stage.pass(Duration.ofSeconds(20));
        stage.heal("a");
        stage.says("front", "a", CopyCondition.Fenced);

        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.the("front", "a").stamp()).isGreaterThan(before.stamp());
        assertThat(stage.the("front", "a").heard())
                .as("it answers what was said after the silence")
                .isNotNull()
                .isNotEqualTo(before.heard());
        int decided = stage.log.size();
        stage.saysAt("front", "a", before.stamp(), CopyCondition.Fenced);
        assertThat(stage.log).hasSize(decided);
        stage.says("front", "a", CopyCondition.Available);
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void replacesUnavailableReturnedCopyOnceGone() {
        placedOnA();
        stage.silence("a");
        stage.heal("a");
        stage.silence("a");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.heal("a");
        assertThat(stage.states()).containsExactly("front@a:Preparing");

        stage.pass(Duration.ofSeconds(16));
        assertThat(stage.states()).containsExactly("front@a:Retired");
        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void restartsWaitAfterSingleHeartbeat() {
        placedOnA();
        stage.silence("a");
        stage.pass(BEFORE_THE_FENCE);
        stage.heal("a");
        stage.silence("a");
        stage.pass(BEFORE_THE_FENCE);
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    /** The agent runs, so only the kubelets could stop the pods, and they cannot be told to. */
    @Test
    void staysWhenOnlyApiServerFails() {
        placedOnA();
        stage.failApiServer("a");
        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.decision().pending().get(0).message())
                .startsWith("front may still run in a: the API server of a has not answered its agent, but");
    }

    /**
     * Each heartbeat keeps the watchdog from stopping the pods. No waiting time is long enough, so none may be
     * announced.
     */
    @Test
    void staysWhenOnlyNodesFailAndNamesRemedy() {
        placedOnA();
        stage.failNode("a");
        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo(
                        "front may still run in a: a has had no ready node, but its agent is heard, so that nothing is"
                                + " sure to stop it there. It starts elsewhere only when a is well again, or is removed as gone for"
                                + " good.");

        stage.silence("a");
        stage.pass(Duration.ofSeconds(40));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void countsSilenceOnlyWhenReportsAreRead() {
        placedOnA();
        stage.silence("a");
        stage.answerNoQuestions();
        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.states()).containsExactly("front@a:Stranded");

        stage.answerQuestions();
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void countsLateHeartbeatFromWhenItIsRead() {
        placedOnA();
        stage.silence("a");
        stage.answerNoQuestions();
        stage.pass(Duration.ofMinutes(2));
        stage.heal("a");
        stage.hush("a");
        stage.answerQuestions();
        stage.pass(BEFORE_THE_FENCE);
        assertThat(stage.states()).doesNotContain("front@b:Preparing");
    }

    @Test
    void startsNothingAfterPauseOfLeader() {
        placedOnA();
        stage.silence("a");
        stage.answerNoQuestions();
        stage.jump(Duration.ofMinutes(5));
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Stranded");
    }

    @Test
    void continuesWaitOnStandbyThatReadHeartbeat() {
        placedOnA();
        stage.silence("a");
        stage.pass(Duration.ofSeconds(20));
        stage.endTerm();
        stage.lead(6, "term-b");
        stage.pass(Duration.ofSeconds(17));
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void restartsWaitOnLeaderWithoutHeartbeat() {
        placedOnA();
        stage.silence("a");
        stage.pass(BEFORE_THE_FENCE);

        LeadFixture next = new LeadFixture(stage);
        next.pass(BEFORE_THE_FENCE);
        assertThat(next.states()).containsExactly("front@a:Stranded");
        next.pass(Duration.ofSeconds(3));
        assertThat(next.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void keepsNewCopyUnderNextLeader() {
        placedOnA();
        stage.silence("a");
        stage.pass(Duration.ofSeconds(40));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");

        LeadFixture next = new LeadFixture(stage);
        next.says("front", "b", CopyCondition.Available);
        next.pass(Duration.ofSeconds(5));
        assertThat(next.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    @Test
    void startsNowhereDuringRetirement() {
        placedOnA();
        stage.silence("a");
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Retired");

        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 3));
        stage.sheet("front b=0.9");
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.decision().pending().get(0).reasons()).containsKey("FenceAwaited");

        stage.pass(Duration.ofSeconds(40));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void awaitsClusterOrOperatorWithoutWatchdog() {
        placedOnA();
        stage.unwatch("a");
        stage.silence("a");
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.decision().pending().get(0).message())
                .endsWith(
                        "only when a returns, or is removed as gone for good: no watchdog is known to stop it there.");

        stage.declare("a", ClusterRegistration::asForgotten);
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void keepsBindingWhileProviderMoves() {
        stage.wish(ShopWishes.wish(ShopWishes.two().exclusive(), 1));
        stage.sheet("front c=0.9", "back a=0.9 b=0.5");
        stage.settle();
        Copy front = stage.the("front", "c");

        stage.wish(ShopWishes.wish(ShopWishes.two().exclusive(), 2));
        stage.sheet("front c=0.9", "back b=0.9 a=0.5");
        assertThat(stage.states()).containsExactly("back@a:Retired", "front@c:Serving");
        assertThat(stage.the("front", "c").bindings()).isEqualTo(front.bindings());

        stage.says("back", "a", CopyCondition.Gone);
        assertThat(stage.the("front", "c").bindings().get(0).cluster()).isEqualTo("b");
    }

    @Test
    void keepsServingCopyWhenBecomingExclusive() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front b=0.9 a=0.5");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");

        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 3));
        stage.drain();
        assertThat(stage.states())
                .as("nobody knows yet where the wish wants it")
                .containsExactly("front@a:Serving", "front@b:Preparing");
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired");
    }

    @Test
    void countsFenceOnlyWhenWatchdogKnowsCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.the("front", "a").graceSeconds()).isNull();

        stage.says("front", "a", CopyCondition.Available);
        assertThat(stage.the("front", "a").graceSeconds()).isEqualTo(30);
    }
}
