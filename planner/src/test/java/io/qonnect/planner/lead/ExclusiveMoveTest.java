package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests moves of an exclusive component, which stops before it starts elsewhere. Between the stop and the start,
 * neither the chosen cluster nor the reserved capacity may change.
 */
class ExclusiveMoveTest {
    private static final Resources ONE_POD = new Resources(1_000, 1 << 30, 0, 10);

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        lead.cluster("a");
        lead.cluster("b", ONE_POD);
        lead.cluster("c", ONE_POD);
        lead.watch(4_000, "a", "b", "c");
    }

    private void placedOnA() {
        lead.wish(ShopWishes.wish(ShopWishes.two(1_000).exclusive(), 1));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.settle();
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void stopsOnlyWhatOtherClusterCanTake() {
        placedOnA();

        lead.declare("a", ClusterRegistration::asDraining);
        lead.pass(Duration.ofSeconds(5));
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Retired");

        lead.says("front", "a", CopyCondition.Gone);
        lead.node("b", ONE_POD, new Resources(1_000, 0, 0, 1));
        lead.settle();
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@b:Serving");
    }

    @Test
    void reservesFullRequestOfNewestWish() {
        lead.wish(ShopWishes.wish(ShopWishes.two(100).exclusive(), 1));
        lead.sheet("front a=0.9", "back a=0.9");
        lead.settle();
        lead.node("a", ONE_POD, ONE_POD);

        lead.wish(ShopWishes.wish(ShopWishes.two(600).exclusive(), 2));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.pass(Duration.ofSeconds(5));

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Retired");
    }

    @Test
    void choosesAgainWhenCapacityWasTaken() {
        placedOnA();
        lead.sheet("front a=0.9 b=0.5 c=0.4", "back a=0.9");
        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Retired");

        lead.node("b", ONE_POD, ONE_POD);
        lead.says("front", "a", CopyCondition.Gone);

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@c:Preparing");
    }

    @Test
    void releasesReservationWhenMovingElsewhere() {
        placedOnA();
        lead.declare("a", ClusterRegistration::asDraining);
        lead.declare("b", ClusterRegistration::asCordoned);
        lead.sheet("front a=0.9 b=0.5 c=0.4", "back a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@c:Preparing");

        lead.declare("b", ClusterRegistration::asOpen);
        assertThat(lead.states()).containsExactly("back@a:Retired", "front@c:Preparing");
    }

    @Test
    void keepsChosenClusterDespiteBetterScore() {
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        lead.sheet("front a=0.50");
        lead.settle();
        lead.sheet("front b=0.51 c=0.90 a=0.50");
        assertThat(lead.decision().choices().get(0).cluster()).isEqualTo("c");

        lead.says("front", "a", CopyCondition.Gone);

        assertThat(lead.states()).containsExactly("front@c:Preparing");
    }

    @Test
    void reportsCopyThatDoesNotStop() {
        placedOnA();
        lead.declare("a", ClusterRegistration::asDraining);
        Stamp stopped = lead.the("front", "a").stamp();
        lead.saysAt("front", "a", stopped, CopyCondition.Progressing);
        assertThat(lead.decision().pending())
                .extracting(PendingComponent::component)
                .containsExactly("back");

        lead.pass(Duration.ofMinutes(2));

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Retired");
        assertThat(lead.decision().pending())
                .filteredOn(p -> p.component().equals("front"))
                .singleElement()
                .satisfies(p -> assertThat(p.reasons()).containsOnlyKeys("FenceAwaited"))
                .extracting(PendingComponent::message)
                .isEqualTo(
                        "front was stopped in a, which has not said that it is gone there. It starts elsewhere only then.");
        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("back@a:Serving", "front@b:Preparing");
    }
}
