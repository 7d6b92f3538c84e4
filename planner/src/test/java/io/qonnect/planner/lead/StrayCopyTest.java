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
 * A cluster runs a copy that was stopped long ago, because its API server was restored from a backup or it was removed
 * and came back.
 */
class StrayCopyTest {
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    private final LeadFixture stage = new LeadFixture();
    private Stamp onA = Stamp.NONE;

    @BeforeEach
    void movedFromAToB() {
        stage.cluster("a");
        stage.cluster("b");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        onA = stage.the("front", "a").stamp();
        stage.declare("a", ClusterRegistration::asDraining);
        stage.sheet("front b=0.9 a=0.5");
        stage.settle();
        stage.declare("a", ClusterRegistration::asOpen);
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    private void restoredFromABackup() {
        stage.newAgent("a");
        stage.pass(Duration.ofSeconds(1));
        stage.saysAt("front", "a", onA, CopyCondition.Available);
    }

    @Test
    void stopsStrayCopyAfterDeadline() {
        restoredFromABackup();
        stage.pass(DEADLINE.minusSeconds(1));
        assertThat(stage.states()).containsExactly("front@b:Serving");

        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving");
        assertThat(stage.the("front", "a").stamp()).isGreaterThan(onA);
        assertThat(stage.the("front", "a").forGood()).as("its data stays").isFalse();

        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    /**
     * For example, an agent was started with the name of one cluster and the credentials of another. It then reports
     * the only copy.
     */
    @Test
    void keepsStrayCopyWhileNoOtherServes() {
        restoredFromABackup();
        stage.silence("b");
        stage.pass(DEADLINE.multipliedBy(2));
        assertThat(stage.the("front", "a").state().runs())
                .as("it is the replacement now")
                .isTrue();
    }

    @Test
    void stopsStrayCopyOfDeletedApplication() {
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        stage.drain();
        stage.settle();
        int decided = stage.log.size();

        restoredFromABackup();
        stage.pass(DEADLINE);
        assertThat(stage.log).hasSizeGreaterThan(decided);
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.the("front", "a").forGood())
                .as("somebody may have restored its data on purpose")
                .isFalse();

        stage.settle();
        assertThat(stage.states()).isEmpty();
    }

    /** The volumes were restored, too, probably because their data is needed. */
    @Test
    void keepsRestoredDataOfDeletedApplication() {
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        stage.drain();
        stage.settle();
        restoredFromABackup();
        stage.pass(DEADLINE);

        stage.leaves("front", "a", "data");
        assertThat(stage.states()).isEmpty();
        assertThat(stage.decision().kept()).isEmpty();
    }

    @Test
    void stopsStrayExclusiveCopyImmediately() {
        stage.watch(4_000, "a", "b");
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        stage.sheet("front b=0.9 a=0.5");
        stage.settle();

        restoredFromABackup();
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    @Test
    void recognizesSameCopyUnderOtherClusterName() {
        stage.watch(4_000, "a", "b");
        stage.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        stage.sheet("front b=0.9 a=0.5");
        stage.settle();

        stage.saysAt("front", "a", stage.the("front", "b").stamp(), CopyCondition.Available);
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).containsExactly("front@b:Serving");
    }

    /** The next report may say that the copy is gone. */
    @Test
    void readsAllReportsBeforeStoppingStrayCopy() {
        restoredFromABackup();
        stage.endTerm();
        stage.give(new Input.TermGranted(6, "term-b"));
        stage.give(new Input.LeaseRenewed(Long.MAX_VALUE));
        stage.give(new Input.SharedCaughtUp());
        stage.give(new Input.PartitionCaughtUp(0));
        stage.give(new Input.ReportsCaughtUp("b"));
        stage.pass(DEADLINE.multipliedBy(2));
        assertThat(stage.states()).containsExactly("front@b:Serving");

        stage.give(new Input.ReportsCaughtUp("a"));
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    /** The agent keeps running and has nothing new to report. */
    @Test
    void stopsCopiesOfClusterThatJoinsAgain() {
        stage.declare("b", ClusterRegistration::asDraining);
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
        stage.declare("b", ClusterRegistration::asOpen);
        stage.silence("a");
        stage.sheet("front b=0.9");
        stage.says("front", "b", CopyCondition.Available);
        stage.declare("a", ClusterRegistration::asForgotten);
        stage.remove("a");
        stage.heal("a");
        stage.pass(DEADLINE.multipliedBy(2));
        assertThat(stage.states()).containsExactly("front@b:Serving");

        stage.declare("a", ClusterRegistration::asOpen);
        stage.pass(DEADLINE);
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }
}
