package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.liveness.Liveness;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replacement that fails while the previous copy still exists. */
class FailedReplacementTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
    }

    /** For example, a process that ends right after its start and has no readiness probe. */
    @Test
    void restoresOldCopyWhenSuccessorFailsInGrace() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.sheet("front b=0.9 a=0.5");
        stage.lasts("front", "b");
        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Serving");
        stage.pass(Duration.ofMillis(300));

        stage.says("front", "b", CopyCondition.Failed);

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired");
        assertThat(stage.the("front", "b").reason()).isEqualTo("Failed in b: the roll-out failed");
        assertThat(stage.eventCodes()).contains("CopyFailed");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    /** The successor rolls out a new binding. That is no failure, but also no reason to retire the old copy. */
    @Test
    void keepsOldCopyUntilSuccessorIsAvailable() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
        stage.sheet("front b=0.9 a=0.5", "back a=0.9 b=0.5");
        stage.lasts("front", "b");
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Draining);
        stage.register("a", "a.example.org", false);
        stage.drain();
        stage.says("front", "b", CopyCondition.Progressing);

        stage.pass(stage.progressDeadline().minusSeconds(1));
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Draining);

        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.drainGrace().minusMillis(200));
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Draining);
        stage.pass(Duration.ofMillis(200));
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void rebindsConsumersWhenNewProviderFails() {
        backMovesToB(stage);

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Retired);
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("a");
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void continuesOtherMovesAfterFailure() {
        backMovesToB(stage);
        stage.settle();

        ClusterStore clusters = new ClusterStore(new Liveness(stage.settings.liveness()), 1);

        assertThat(IncomingCopies.of(stage.decision(), Map.of(), clusters)).isEmpty();
    }

    private static void backMovesToB(LeadFixture stage) {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.lasts("back", "b");
        stage.says("front", "a", CopyCondition.Progressing);
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("b");
        stage.says("back", "b", CopyCondition.Failed);
    }

    /** A slow consumer is no reason to return to a copy that does not run. */
    @Test
    void keepsOnlyHealthyCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
        stage.says("back", "a", CopyCondition.Failed);
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.says("front", "a", CopyCondition.Available);
        stage.says("back", "b", CopyCondition.Available);
        stage.says("front", "a", CopyCondition.Progressing);

        stage.pass(stage.progressDeadline().plusSeconds(2));

        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Serving);
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("b");
    }

    @Test
    void restoresStrandedCopyWhenReplacementFailed() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front c=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
        stage.sheet("front c=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.says("back", "b", CopyCondition.Available);
        stage.says("back", "b", CopyCondition.Progressing);
        stage.silence("a");
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Stranded);
        stage.says("back", "b", CopyCondition.Failed);

        stage.heal("a");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.the("front", "c").bindings().get(0).cluster()).isEqualTo("a");
    }
}
