package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The pods of an old copy that still runs leave their capacity to a new version in the same cluster. */
class OwnCapacityTest {

    private final LeadFixture stage = new LeadFixture();

    @Test
    void growsInTheClusterOfItsOldCopy() {
        Resources small = new Resources(150, 1L << 30, 0, 10);
        Resources large = new Resources(250, 1L << 30, 0, 10);
        Resources used = new Resources(100, 0, 0, 1);
        stage.cluster("a", large);
        stage.cluster("b", small);
        stage.wish(ShopWishes.wish(ShopWishes.one(100), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.node("a", large, used);
        stage.wish(ShopWishes.wish(ShopWishes.one(100), 2));
        stage.sheet("front b=0.9 a=0.1");
        stage.lasts("front", "b");
        stage.node("b", small, used);
        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Serving");

        stage.wish(ShopWishes.wish(ShopWishes.one(200), 3));
        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.decision().pending()).isEmpty();
        assertThat(stage.the("front", "a").request().cpuMillis()).isEqualTo(200);
    }

    @Test
    void growsInTheClusterOfAnUnhealthyCopyThatHasReturned() {
        Resources small = new Resources(150, 1L << 30, 0, 10);
        Resources large = new Resources(250, 1L << 30, 0, 10);
        stage.cluster("a", large);
        stage.cluster("b", small);
        stage.wish(ShopWishes.wish(ShopWishes.one(100), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.node("a", large, new Resources(100, 0, 0, 1));
        stage.silence("a");
        stage.pass(stage.lostAfter());
        stage.says("front", "a", CopyCondition.Failed);
        stage.silence("b");
        stage.pass(stage.lostAfter());
        stage.wish(ShopWishes.wish(ShopWishes.one(200), 2));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.states()).containsExactly("front@a:Stranded", "front@b:Retired");

        stage.heal("a");
        stage.pass(stage.lostAfter().multipliedBy(3));

        assertThat(stage.the("front", "a").request().cpuMillis()).isEqualTo(200);
    }

    @Test
    void doesNotGrowAnOldCopyBeyondItsClusterToBindItAnew() {
        Resources small = new Resources(150, 1L << 30, 0, 10);
        stage.cluster("a", small);
        List.of("b", "c", "d").forEach(stage::cluster);
        stage.wish(ShopWishes.wish(ShopWishes.two(100), 1));
        stage.sheet("front a=0.9", "back b=0.9 c=0.5");
        stage.settle();
        stage.node("a", small, new Resources(100, 0, 0, 1));
        stage.wish(ShopWishes.wish(ShopWishes.two(200), 2));
        stage.sheet("front a=0.9 d=0.5", "back b=0.9 c=0.5");

        stage.silence("b");

        assertThat(stage.states())
                .containsExactly("back@b:Stranded", "back@c:Preparing", "front@a:Serving", "front@d:Preparing");
        assertThat(stage.the("front", "a").request().cpuMillis()).isEqualTo(100);
    }
}
