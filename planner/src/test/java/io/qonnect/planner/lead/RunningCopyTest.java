package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.liveness.ClusterState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lead with an empty log finds components that run already, as after a restore into a new Kafka. */
class RunningCopyTest {
    private static final Stamp EARLIER = new Stamp(0, 7);

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void twoClusters() {
        stage.cluster("a");
        stage.cluster("b");
    }

    private void score() {
        stage.sheet("front a=0.51 b=0.5");
    }

    @Test
    void leavesComponentWhereItRuns() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.saysAt("front", "b", EARLIER, CopyCondition.Available);
        score();
        assertThat(stage.states()).containsExactly("front@b:Preparing");

        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    @Test
    void findsCopyThatWasReportedBeforeTheWish() {
        ComponentReport running = new ComponentReport(
                LeadFixture.APP.component("front"), EARLIER, 40, CopyCondition.Available, true, 1, 1, null, null);
        stage.report("b", Report.of(stage.incarnation("b"), stage.next("b"), running));
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        score();
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void trustsLastReportOfClusterThatIsLate() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.saysAt("front", "b", EARLIER, CopyCondition.Available);
        stage.beating.remove("b");
        stage.pass(stage.suspectedAfter().plusMillis(50));
        assertThat(stage.core.state("b")).isEqualTo(ClusterState.Suspected);

        score();
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void prefersTheAvailableCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.saysAt("front", "a", new Stamp(0, 9), CopyCondition.Progressing);
        stage.saysAt("front", "b", EARLIER, CopyCondition.Available);
        score();
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void keepsTheOnlyExclusiveCopy() {
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        stage.saysAt("front", "b", EARLIER, CopyCondition.Available);
        score();
        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void stopsBothOfTwoExclusiveCopies() {
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        stage.saysAt("front", "a", EARLIER, CopyCondition.Fenced);
        stage.saysAt("front", "b", new Stamp(0, 9), CopyCondition.Available);
        score();
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Retired");
    }
}
