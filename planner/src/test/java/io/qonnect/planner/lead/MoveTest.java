package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Binding;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MoveTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
    }

    private void placedOnA() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
    }

    private void moveToB() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");
    }

    @Test
    void startsAllComponentsTogether() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");

        assertThat(stage.states()).containsExactly("back@b:Preparing", "front@a:Preparing");
        assertThat(stage.the("front", "a").bindings())
                .containsExactly(new Binding("back", "b", "back.shop.svc.clusterset.local", 9080));
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("type", "WishChanged");
        assertThat(stage.decision().choices().get(1).why().get(0)).startsWith("front -> a: ");
        assertThat(stage.eventCodes()).containsSequence("PlacementDecided", "PlacementDecided");
    }

    @Test
    void servesOnceReportedAvailableAtItsStamp() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.says("front", "a", CopyCondition.Progressing);
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Preparing);

        stage.says("front", "a", CopyCondition.Available);

        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.the("front", "a").reason()).isEqualTo("Available in a");
    }

    @Test
    void drainsOnlyOnceNoClusterRoutesToOldCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back b=0.9");
        stage.settle();
        stage.routes("a", "back", "b");

        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9", "back c=0.9 b=0.5");
        stage.settle();
        assertThat(stage.states()).contains("back@b:Serving", "back@c:Serving");

        stage.routes("a", "back", "c");
        assertThat(stage.states()).contains("back@b:Draining", "back@c:Serving");
    }

    @Test
    void bindsByGatewayAcrossClusters() {
        stage.register("b", "b.example.org", false);
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back b=0.9 a=0.5");
        assertThat(stage.the("front", "a").bindings().get(0).host()).isEqualTo("b.example.org");

        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front b=0.9", "back b=0.9");
        assertThat(stage.the("front", "b").bindings().get(0).host()).isEqualTo("back.shop.svc");
    }

    @Test
    void keepsOldCopyUntilConsumersUseNewOne() {
        placedOnA();
        moveToB();
        assertThat(stage.states())
                .containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving", "front@b:Preparing");

        stage.lasts("back", "b");
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Serving);
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.the("front", "b").bindings().get(0).cluster()).isEqualTo("b");

        stage.lasts("front", "b");
        assertThat(stage.states())
                .containsExactly("back@a:Draining", "back@b:Serving", "front@a:Draining", "front@b:Serving");

        stage.pass(stage.drainGrace().multipliedBy(2));
        assertThat(stage.states())
                .containsExactly("back@a:Retired", "back@b:Serving", "front@a:Retired", "front@b:Serving");

        stage.settle();
        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void rebindsConsumerBeforeOldProviderDrains() {
        placedOnA();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.says("front", "a", CopyCondition.Available);
        stage.lasts("back", "b");

        Copy front = stage.the("front", "a");
        assertThat(front.bindings().get(0).cluster()).isEqualTo("b");
        assertThat(front.wasAvailable()).isTrue();
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);

        stage.says("front", "a", CopyCondition.Available);
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Draining);
        assertThat(stage.the("back", "a").reason())
                .isEqualTo("the copy in b serves; back.shop.svc.clusterset.local leads to both until this one is gone");
    }

    @Test
    void keepsSharedHostUntilOldProviderIsRetired() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Available);
        stage.lasts("back", "a");
        stage.says("front", "a", CopyCondition.Available);

        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Draining);
        assertThat(stage.the("front", "a").bindings())
                .containsExactly(new Binding("back", "a", "back.shop.svc.clusterset.local", 9080));

        stage.settle();
        assertThat(stage.the("front", "a").bindings()).containsExactly(new Binding("back", "a", "back.shop.svc", 9080));
    }

    /** The consumer stays broken with its old provider, and works elsewhere. So the provider's move did not break it. */
    @Test
    void movesProviderAgainWhenConsumerWasBrokenItself() {
        placedOnA();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=ConstraintViolated");
        stage.says("front", "a", CopyCondition.Available);
        stage.lasts("back", "b");
        stage.says("front", "a", CopyCondition.Failed);
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Retired);

        stage.says("front", "a", CopyCondition.Failed);
        stage.pass(stage.progressDeadline().plusSeconds(1));
        assertThat(stage.states()).contains("front@b:Preparing");
        stage.settle();

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void retiresReplacementThatBreaksConsumer() {
        placedOnA();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.says("front", "a", CopyCondition.Available);
        stage.lasts("back", "b");
        stage.says("front", "a", CopyCondition.Progressing);

        stage.pass(stage.progressDeadline().plusMillis(200));

        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Retired);
        assertThat(stage.the("back", "b").reason())
                .isEqualTo("front in a failed by the move: not Available in a after 15 s");
        assertThat(stage.the("front", "a").bindings().get(0).cluster()).isEqualTo("a");
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.eventCodes()).contains("CopyFailed");
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("type", "Deadline");

        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void doesNotWaitForUnavailableConsumer() {
        placedOnA();
        stage.says("front", "a", CopyCondition.Failed);
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        assertThat(stage.the("front", "a").wasAvailable()).isFalse();

        stage.lasts("back", "b");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Draining);
    }

    @Test
    void rollsOutNewImageInPlace() {
        placedOnA();
        Copy before = stage.the("front", "a");
        stage.wish(ShopWishes.wish(ShopWishes.two(), 7));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        Copy after = stage.the("front", "a");
        assertThat(after.generation()).isEqualTo(7);
        assertThat(after.state()).isEqualTo(CopyState.Serving);
        assertThat(after.stamp()).isEqualTo(stage.decision().stamp()).isGreaterThan(before.stamp());
    }

    @Test
    void retiresPreparingCopyWhenWishChangesCluster() {
        placedOnA();
        moveToB();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front c=0.9 a=0.5", "back c=0.9 a=0.5");

        assertThat(stage.states())
                .containsExactly(
                        "back@a:Serving",
                        "back@b:Retired",
                        "back@c:Preparing",
                        "front@a:Serving",
                        "front@b:Retired",
                        "front@c:Preparing");
        assertThat(stage.the("back", "b").reason()).isEqualTo("its place is no longer wanted");
    }

    @Test
    void keepsPreparingCopyWhenOnlyImageChanges() {
        placedOnA();
        moveToB();
        Copy before = stage.the("back", "b");
        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");

        Copy after = stage.the("back", "b");
        assertThat(after.state()).isEqualTo(CopyState.Preparing);
        assertThat(after.stamp()).isGreaterThan(before.stamp());
        assertThat(after.generation()).isEqualTo(3);
    }

    @Test
    void reusesDrainingCopy() {
        placedOnA();
        moveToB();
        stage.lasts("back", "b");
        stage.lasts("front", "b");
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Draining);

        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.the("back", "a").reason()).isEqualTo("it is wanted again in a");
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void restartsRetiredCopyAtNewStamp() {
        placedOnA();
        moveToB();
        stage.lasts("back", "b");
        stage.lasts("front", "b");
        stage.pass(stage.drainGrace().multipliedBy(2));
        Copy retired = stage.the("back", "a");
        assertThat(retired.state()).isEqualTo(CopyState.Retired);
        assertThat(retired.forGood()).as("it may come back").isFalse();

        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Preparing);
        assertThat(stage.the("back", "a").stamp()).isGreaterThan(retired.stamp());
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void ignoresReportBelowStamp() {
        placedOnA();
        moveToB();
        Copy old = stage.the("back", "b");
        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");
        int decisions = stage.log.size();

        stage.saysAt("back", "b", old.stamp(), CopyCondition.Available);

        assertThat(stage.log).hasSize(decisions);
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Preparing);
    }

    /** While the cluster of the new copy is silent, only the old copy is certain to exist. */
    @Test
    void keepsOldCopyWhileSuccessorIsSilent() {
        LeadFixture wide = new LeadFixture(Settings.defaults("qonnect", "lead-1"));
        List.of("a", "b", "c").forEach(wide::cluster);
        wide.wish(ShopWishes.wish(ShopWishes.one(), 1));
        wide.sheet("front a=0.9 b=0.5");
        wide.settle();
        wide.wish(ShopWishes.wish(ShopWishes.one(), 2));
        wide.sheet("front b=0.9 a=0.5");
        wide.lasts("front", "b");
        assertThat(wide.state("front", "a")).isEqualTo(CopyState.Draining);

        wide.pass(Duration.ofSeconds(2));
        wide.hush("b");
        wide.pass(Duration.ofMillis(9_500));
        assertThat(wide.eventCodes()).contains("ClusterSuspected").doesNotContain("ClusterLost");
        assertThat(wide.states()).containsExactly("front@a:Draining", "front@b:Serving");

        wide.pass(Duration.ofSeconds(1));
        assertThat(wide.states()).contains("front@a:Serving");
    }

    @Test
    void retiresOldCopyOnceSuccessorReportsAgain() {
        placedOnA();
        moveToB();
        stage.lasts("back", "b");
        stage.lasts("front", "b");
        stage.pass(Duration.ofMillis(500));
        stage.hush("b");
        stage.pass(Duration.ofMillis(700));
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Draining);

        stage.heal("b");
        assertThat(stage.state("back", "a"))
                .as("nobody knows how the successor was meanwhile")
                .isEqualTo(CopyState.Draining);

        stage.pass(stage.drainGrace());
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void drainsProviderLongerThanItsConsumers() {
        placedOnA();
        moveToB();
        stage.lasts("back", "b");
        stage.lasts("front", "b");

        stage.pass(stage.drainGrace());
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Retired);
        assertThat(stage.state("back", "a"))
                .as("the old front may still answer a request")
                .isEqualTo(CopyState.Draining);

        stage.pass(stage.drainGrace().dividedBy(2));
        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void keepsCopyWhenReplacementIsSilent() {
        placedOnA();
        moveToB();
        stage.hush("b");
        stage.pass(Duration.ofMillis(500));

        stage.lasts("back", "b");
        stage.lasts("front", "b");

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Serving);
    }

    /** The deadline has passed but has no effect: only the next heartbeat of the cluster changes anything. */
    @Test
    void doesNotReplanForSilentAvailableCopy() {
        placedOnA();
        moveToB();
        stage.hush("b");
        stage.hush("c");
        stage.pass(Duration.ofMillis(500));
        stage.lasts("back", "b");
        stage.pass(stage.progressDeadline().plusSeconds(1));
        assertThat(stage.eventCodes()).contains("MassFailure");
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Preparing);

        List<Effect> effects = stage.core.handle(new Arrival(stage.nanos(), Instant.EPOCH), new Input.Drained());

        assertThat(effects)
                .filteredOn(Effect.WakeAt.class::isInstance)
                .singleElement()
                .satisfies(wake -> assertThat(((Effect.WakeAt) wake).nanos()).isGreaterThan(stage.nanos() + 1_000_000));
    }
}
