package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MoveTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        lead.cluster("a");
        lead.cluster("b");
        lead.cluster("c");
    }

    private void placedOnA() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.settle();
    }

    private void moveToB() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");
    }

    @Test
    void startsAllComponentsTogether() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");

        assertThat(lead.states()).containsExactly("back@b:Preparing", "front@a:Preparing");
        assertThat(lead.the("front", "a").bindings())
                .containsExactly(new ProviderBinding("back", "b", "back.shop.svc.clusterset.local", 9080));
        assertThat(lead.decision().trigger()).hasFieldOrPropertyWithValue("type", "WishChanged");
        assertThat(lead.decision().choices().get(1).why().get(0)).startsWith("front -> a: ");
        assertThat(lead.eventCodes()).containsSequence("PlacementDecided", "PlacementDecided");
    }

    @Test
    void servesOnceReportedAvailableAtItsStamp() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9");
        lead.says("front", "a", CopyCondition.Progressing);
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Preparing);

        lead.says("front", "a", CopyCondition.Available);

        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.the("front", "a").reason()).isEqualTo("it has become available");
    }

    @Test
    void drainsOnlyOnceNoClusterRoutesToOldCopy() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9", "back b=0.9");
        lead.settle();
        lead.routes("a", "back", "b");

        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9", "back c=0.9 b=0.5");
        lead.settle();
        assertThat(lead.states()).contains("back@b:Serving", "back@c:Serving");

        lead.routes("a", "back", "c");
        assertThat(lead.states()).contains("back@b:Draining", "back@c:Serving");
    }

    @Test
    void bindsByGatewayAcrossClusters() {
        lead.register("b", "b.example.org", false);
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9", "back b=0.9 a=0.5");
        assertThat(lead.the("front", "a").bindings().get(0).host()).isEqualTo("b.example.org");

        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front b=0.9", "back b=0.9");
        assertThat(lead.the("front", "b").bindings().get(0).host()).isEqualTo("back.shop.svc");
    }

    @Test
    void keepsOldCopyUntilConsumersUseNewOne() {
        placedOnA();
        moveToB();
        assertThat(lead.states())
                .containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving", "front@b:Preparing");

        lead.lasts("back", "b");
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.the("front", "b").bindings().get(0).cluster()).isEqualTo("b");

        lead.lasts("front", "b");
        assertThat(lead.states())
                .containsExactly("back@a:Draining", "back@b:Serving", "front@a:Draining", "front@b:Serving");

        lead.pass(lead.drainGrace().multipliedBy(2));
        assertThat(lead.states())
                .containsExactly("back@a:Retired", "back@b:Serving", "front@a:Retired", "front@b:Serving");

        lead.settle();
        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void rebindsConsumerBeforeOldProviderDrains() {
        placedOnA();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        lead.says("front", "a", CopyCondition.Available);
        lead.lasts("back", "b");

        Copy front = lead.the("front", "a");
        assertThat(front.bindings().get(0).cluster()).isEqualTo("b");
        assertThat(front.wasAvailable()).isTrue();
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Serving);

        lead.says("front", "a", CopyCondition.Available);
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Draining);
        assertThat(lead.the("back", "a").reason())
                .isEqualTo("the copy in b serves; back.shop.svc.clusterset.local leads to both until this one is gone");
    }

    @Test
    void keepsSharedHostUntilOldProviderIsRetired() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        lead.settle();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Available);
        lead.lasts("back", "a");
        lead.says("front", "a", CopyCondition.Available);

        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Draining);
        assertThat(lead.the("front", "a").bindings())
                .containsExactly(new ProviderBinding("back", "a", "back.shop.svc.clusterset.local", 9080));

        lead.settle();
        assertThat(lead.the("front", "a").bindings())
                .containsExactly(new ProviderBinding("back", "a", "back.shop.svc", 9080));
    }

    /**
     * A provider's move is rolled back because its consumer fails. The consumer then stays broken with the old
     * provider, but works in another cluster. The provider must move again, because its move was not the cause.
     */
    @Test
    void movesProviderAgainWhenConsumerWasBrokenItself() {
        placedOnA();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=ConstraintViolated");
        lead.says("front", "a", CopyCondition.Available);
        lead.lasts("back", "b");
        lead.says("front", "a", CopyCondition.Failed);
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Retired);

        lead.says("front", "a", CopyCondition.Failed);
        lead.pass(lead.progressDeadline().plusSeconds(1));
        assertThat(lead.states()).contains("front@b:Preparing");
        lead.settle();

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void retiresReplacementThatBreaksConsumer() {
        placedOnA();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        lead.says("front", "a", CopyCondition.Available);
        lead.lasts("back", "b");
        lead.says("front", "a", CopyCondition.Progressing);

        lead.pass(lead.progressDeadline().plusMillis(200));

        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Retired);
        assertThat(lead.the("back", "b").reason())
                .isEqualTo("front in a failed by the move: not Available in a after 15 s");
        assertThat(lead.the("front", "a").bindings().get(0).cluster()).isEqualTo("a");
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.eventCodes()).contains("CopyFailed");
        assertThat(lead.decision().trigger()).hasFieldOrPropertyWithValue("type", "Deadline");

        lead.settle();
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void doesNotWaitForUnavailableConsumer() {
        placedOnA();
        lead.says("front", "a", CopyCondition.Failed);
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        assertThat(lead.the("front", "a").wasAvailable()).isFalse();

        lead.lasts("back", "b");

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Draining);
    }

    @Test
    void rollsOutNewImageInPlace() {
        placedOnA();
        Copy before = lead.the("front", "a");
        lead.wish(ShopWishes.wish(ShopWishes.two(), 7));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        Copy after = lead.the("front", "a");
        assertThat(after.generation()).isEqualTo(7);
        assertThat(after.state()).isEqualTo(CopyState.Serving);
        assertThat(after.stamp()).isEqualTo(lead.decision().stamp()).isGreaterThan(before.stamp());
    }

    @Test
    void retiresPreparingCopyWhenWishChangesCluster() {
        placedOnA();
        moveToB();
        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front c=0.9 a=0.5", "back c=0.9 a=0.5");

        assertThat(lead.states())
                .containsExactly(
                        "back@a:Serving",
                        "back@b:Retired",
                        "back@c:Preparing",
                        "front@a:Serving",
                        "front@b:Retired",
                        "front@c:Preparing");
        assertThat(lead.the("back", "b").reason()).isEqualTo("its place is no longer wanted");
    }

    @Test
    void keepsPreparingCopyWhenOnlyImageChanges() {
        placedOnA();
        moveToB();
        Copy before = lead.the("back", "b");
        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");

        Copy after = lead.the("back", "b");
        assertThat(after.state()).isEqualTo(CopyState.Preparing);
        assertThat(after.stamp()).isGreaterThan(before.stamp());
        assertThat(after.generation()).isEqualTo(3);
    }

    @Test
    void reusesDrainingCopy() {
        placedOnA();
        moveToB();
        lead.lasts("back", "b");
        lead.lasts("front", "b");
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Draining);

        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.the("back", "a").reason()).isEqualTo("it is wanted again in a");
        lead.settle();
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void restartsRetiredCopyAtNewStamp() {
        placedOnA();
        moveToB();
        lead.lasts("back", "b");
        lead.lasts("front", "b");
        lead.pass(lead.drainGrace().multipliedBy(2));
        Copy retired = lead.the("back", "a");
        assertThat(retired.state()).isEqualTo(CopyState.Retired);
        assertThat(retired.permanent()).as("it may come back").isFalse();

        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Preparing);
        assertThat(lead.the("back", "a").stamp()).isGreaterThan(retired.stamp());
        lead.settle();
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void ignoresReportBelowStamp() {
        placedOnA();
        moveToB();
        Copy old = lead.the("back", "b");
        lead.wish(ShopWishes.wish(ShopWishes.two(), 3));
        lead.sheet("front b=0.9 a=0.5", "back b=0.9 a=0.5");
        int decisions = lead.log.size();

        lead.saysAt("back", "b", old.stamp(), CopyCondition.Available);

        assertThat(lead.log).hasSize(decisions);
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Preparing);
    }

    /**
     * The old copy must be kept while the new copy's cluster is silent, because only the old copy is certain to exist.
     */
    @Test
    void keepsOldCopyWhileSuccessorIsSilent() {
        LeadFixture wide = new LeadFixture(LeadCoreSettings.defaults("qonnect", "lead-1"));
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
        lead.lasts("back", "b");
        lead.lasts("front", "b");
        lead.pass(Duration.ofMillis(500));
        lead.hush("b");
        lead.pass(Duration.ofMillis(700));
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Draining);

        lead.heal("b");
        assertThat(lead.state("back", "a"))
                .as("nobody knows how the successor was meanwhile")
                .isEqualTo(CopyState.Draining);

        lead.pass(lead.drainGrace());
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void drainsProviderLongerThanItsConsumers() {
        placedOnA();
        moveToB();
        lead.lasts("back", "b");
        lead.lasts("front", "b");

        lead.pass(lead.drainGrace());
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Retired);
        assertThat(lead.state("back", "a"))
                .as("the old front may still answer a request")
                .isEqualTo(CopyState.Draining);

        lead.pass(lead.drainGrace().dividedBy(2));
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void keepsCopyWhenReplacementIsSilent() {
        placedOnA();
        moveToB();
        lead.hush("b");
        lead.pass(Duration.ofMillis(500));

        lead.lasts("back", "b");
        lead.lasts("front", "b");

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Serving);
    }

    /**
     * A copy's deadline passes while its cluster is silent. The lead must not request an immediate wake-up, because
     * only the cluster's next heartbeat can change anything.
     */
    @Test
    void doesNotReplanForSilentAvailableCopy() {
        placedOnA();
        moveToB();
        lead.hush("b");
        lead.hush("c");
        lead.pass(Duration.ofMillis(500));
        lead.lasts("back", "b");
        lead.pass(lead.progressDeadline().plusSeconds(1));
        assertThat(lead.eventCodes()).contains("MassFailure");
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Preparing);

        List<LeadEffect> effects =
                lead.core.handle(InputArrival.untraced(lead.nanos(), Instant.EPOCH), new LeadInput.EndOfBatch());

        assertThat(effects)
                .filteredOn(LeadEffect.WakeAt.class::isInstance)
                .singleElement()
                .satisfies(
                        wake -> assertThat(((LeadEffect.WakeAt) wake).nanos()).isGreaterThan(lead.nanos() + 1_000_000));
    }
}
