package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests clusters that run a copy which was stopped long ago. This happens when the API server is restored from a
 * backup, or when a removed cluster joins again.
 */
class StrayCopyTest {
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    private final LeadFixture lead = new LeadFixture();
    private Stamp onA = Stamp.NONE;

    @BeforeEach
    void movedFromAToB() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        onA = lead.the("front", "a").stamp();
        lead.declare("a", ClusterRegistration::asDraining);
        lead.sheet("front b=0.9 a=0.5");
        lead.settle();
        lead.declare("a", ClusterRegistration::asOpen);
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    private void restoredFromABackup() {
        lead.newAgent("a");
        lead.pass(Duration.ofSeconds(1));
        lead.saysAt("front", "a", onA, CopyCondition.Available);
    }

    @Test
    void stopsStrayCopyAfterDeadline() {
        restoredFromABackup();
        lead.pass(DEADLINE.minusSeconds(1));
        assertThat(lead.states()).containsExactly("front@b:Serving");

        lead.pass(Duration.ofSeconds(1));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
        assertThat(lead.the("front", "a").stamp()).isGreaterThan(onA);
        assertThat(lead.the("front", "a").permanent()).as("its data stays").isFalse();

        lead.settle();
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    /**
     * A stray copy must keep running while no other copy serves. The stray may be the only real copy, for example if an
     * agent was started with the name of one cluster and the credentials of another.
     */
    @Test
    void keepsStrayCopyWhileNoOtherServes() {
        restoredFromABackup();
        lead.silence("b");
        lead.pass(DEADLINE.multipliedBy(2));
        assertThat(lead.the("front", "a").state().runs())
                .as("it is the replacement now")
                .isTrue();
    }

    @Test
    void stopsStrayCopyOfDeletedApplication() {
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.drain();
        lead.settle();
        int decided = lead.log.size();

        restoredFromABackup();
        lead.pass(DEADLINE);
        assertThat(lead.log).hasSizeGreaterThan(decided);
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.the("front", "a").permanent())
                .as("somebody may have restored its data on purpose")
                .isFalse();

        lead.settle();
        assertThat(lead.states()).isEmpty();
    }

    /**
     * A backup restores a deleted application together with its volumes. The lead must stop the copy but not delete the
     * volumes, because their data is probably needed.
     */
    @Test
    void keepsRestoredDataOfDeletedApplication() {
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.drain();
        lead.settle();
        restoredFromABackup();
        lead.pass(DEADLINE);

        lead.leaves("front", "a", "data");
        assertThat(lead.states()).isEmpty();
        assertThat(lead.decision().kept()).isEmpty();
    }

    @Test
    void stopsStrayExclusiveCopyImmediately() {
        lead.watch(4_000, "a", "b");
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        lead.sheet("front b=0.9 a=0.5");
        lead.settle();

        restoredFromABackup();
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    @Test
    void recognizesSameCopyUnderOtherClusterName() {
        lead.watch(4_000, "a", "b");
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        lead.sheet("front b=0.9 a=0.5");
        lead.settle();

        lead.saysAt("front", "a", lead.the("front", "b").stamp(), CopyCondition.Available);
        lead.pass(Duration.ofSeconds(1));
        assertThat(lead.states()).containsExactly("front@b:Serving");
    }

    /**
     * The lead must read all of a cluster's reports before stopping a stray copy, because an unread report may show
     * that the copy is gone.
     */
    @Test
    void readsAllReportsBeforeStoppingStrayCopy() {
        restoredFromABackup();
        lead.endTerm();
        lead.give(new LeadInput.TermGranted(6, "term-b"));
        lead.give(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        lead.give(new LeadInput.SharedCaughtUp());
        lead.give(new LeadInput.PartitionCaughtUp(0));
        lead.give(new LeadInput.ReportsCaughtUp("b"));
        lead.pass(DEADLINE.multipliedBy(2));
        assertThat(lead.states()).containsExactly("front@b:Serving");

        lead.give(new LeadInput.ReportsCaughtUp("a"));
        lead.drain();
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    /**
     * A removed cluster joins again while its agent keeps running and sends no new report. The lead must still stop the
     * cluster's old copy.
     */
    @Test
    void stopsCopiesOfClusterThatJoinsAgain() {
        lead.declare("b", ClusterRegistration::asDraining);
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
        lead.declare("b", ClusterRegistration::asOpen);
        lead.silence("a");
        lead.sheet("front b=0.9");
        lead.says("front", "b", CopyCondition.Available);
        lead.declare("a", ClusterRegistration::asForgotten);
        lead.remove("a");
        lead.heal("a");
        lead.pass(DEADLINE.multipliedBy(2));
        assertThat(lead.states()).containsExactly("front@b:Serving");

        lead.declare("a", ClusterRegistration::asOpen);
        lead.pass(DEADLINE);
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }
}
