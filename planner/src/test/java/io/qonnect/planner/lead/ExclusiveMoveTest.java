package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Pending;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An exclusive component stops before it starts elsewhere. Neither its choice nor its reserved capacity may change in
 * between.
 */
class ExclusiveMoveTest {
    private static final Resources ONE_POD = new Resources(1_000, 1 << 30, 0, 10);

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void threeClusters() {
        stage.cluster("a");
        stage.cluster("b", ONE_POD);
        stage.cluster("c", ONE_POD);
        stage.watch(4_000, "a", "b", "c");
    }

    private void placedOnA() {
        stage.wish(ShopWishes.wish(ShopWishes.two(1_000).exclusive(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void stopsOnlyWhatOtherClusterCanTake() {
        placedOnA();

        stage.declare("a", ClusterRegistration::asDraining);
        stage.pass(Duration.ofSeconds(5));
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Retired");

        stage.says("front", "a", CopyCondition.Gone);
        stage.node("b", ONE_POD, new Resources(1_000, 0, 0, 1));
        stage.settle();
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@b:Serving");
    }

    @Test
    void reservesFullRequestOfNewestWish() {
        stage.wish(ShopWishes.wish(ShopWishes.two(100).exclusive(), 1));
        stage.sheet("front a=0.9", "back a=0.9");
        stage.settle();
        stage.node("a", ONE_POD, ONE_POD);

        stage.wish(ShopWishes.wish(ShopWishes.two(600).exclusive(), 2));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.pass(Duration.ofSeconds(5));

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Retired");
    }

    @Test
    void choosesAgainWhenCapacityWasTaken() {
        placedOnA();
        stage.sheet("front a=0.9 b=0.5 c=0.4", "back a=0.9");
        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Retired");

        stage.node("b", ONE_POD, ONE_POD);
        stage.says("front", "a", CopyCondition.Gone);

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@c:Preparing");
    }

    @Test
    void releasesReservationWhenMovingElsewhere() {
        placedOnA();
        stage.declare("a", ClusterRegistration::asDraining);
        stage.declare("b", ClusterRegistration::asCordoned);
        stage.sheet("front a=0.9 b=0.5 c=0.4", "back a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@c:Preparing");

        stage.declare("b", ClusterRegistration::asOpen);
        assertThat(stage.states()).containsExactly("back@a:Retired", "front@c:Preparing");
    }

    @Test
    void keepsChosenClusterDespiteBetterScore() {
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        stage.sheet("front a=0.50");
        stage.settle();
        stage.sheet("front b=0.51 c=0.90 a=0.50");
        assertThat(stage.decision().choices().get(0).cluster()).isEqualTo("c");

        stage.says("front", "a", CopyCondition.Gone);

        assertThat(stage.states()).containsExactly("front@c:Preparing");
    }

    @Test
    void reportsCopyThatDoesNotStop() {
        placedOnA();
        stage.declare("a", ClusterRegistration::asDraining);
        Stamp stopped = stage.the("front", "a").stamp();
        stage.saysAt("front", "a", stopped, CopyCondition.Progressing);
        assertThat(stage.decision().pending()).extracting(Pending::component).containsExactly("back");

        stage.pass(Duration.ofMinutes(2));

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Retired");
        assertThat(stage.decision().pending())
                .filteredOn(p -> p.component().equals("front"))
                .singleElement()
                .satisfies(p -> assertThat(p.reasons()).containsOnlyKeys("FenceAwaited"))
                .extracting(Pending::message)
                .isEqualTo(
                        "front was stopped in a, which has not said that it is gone there. It starts elsewhere only then.");
        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.states()).containsExactly("back@a:Serving", "front@b:Preparing");
    }
}
