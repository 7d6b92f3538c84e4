package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.liveness.ClusterState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a lead with an empty log that finds components already running, as after a restore into a new Kafka. */
class RunningCopyTest {
    private static final Stamp EARLIER = new Stamp(0, 7);

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void twoClusters() {
        lead.cluster("a");
        lead.cluster("b");
    }

    private void score() {
        lead.sheet("front a=0.51 b=0.5");
    }

    @Test
    void leavesComponentWhereItRuns() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.saysAt("front", "b", EARLIER, CopyCondition.Available);
        score();
        assertThat(lead.states()).containsExactly("front@b:Preparing");

        lead.settle();
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    @Test
    void findsCopyThatWasReportedBeforeTheWish() {
        ComponentReport running = ComponentReport.builder(
                        LeadFixture.APP.component("front"), EARLIER, 40, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
        lead.report("b", Report.of(lead.incarnation("b"), lead.next("b"), running));
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        score();
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void trustsLastReportOfClusterThatIsLate() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.saysAt("front", "b", EARLIER, CopyCondition.Available);
        lead.beating.remove("b");
        lead.pass(lead.suspectedAfter().plusMillis(50));
        assertThat(lead.core.state("b")).isEqualTo(ClusterState.Suspected);

        score();
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void prefersTheAvailableCopy() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.saysAt("front", "a", new Stamp(0, 9), CopyCondition.Progressing);
        lead.saysAt("front", "b", EARLIER, CopyCondition.Available);
        score();
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void keepsTheOnlyExclusiveCopy() {
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        lead.saysAt("front", "b", EARLIER, CopyCondition.Available);
        score();
        assertThat(lead.states()).containsExactly("front@b:Preparing");
    }

    @Test
    void stopsBothOfTwoExclusiveCopies() {
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 1));
        lead.saysAt("front", "a", EARLIER, CopyCondition.Fenced);
        lead.saysAt("front", "b", new Stamp(0, 9), CopyCondition.Available);
        score();
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Retired");
    }
}
