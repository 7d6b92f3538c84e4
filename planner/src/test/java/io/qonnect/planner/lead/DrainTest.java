package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DrainTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void twoClusters() {
        lead.cluster("a");
        lead.cluster("b");
    }

    private void placedOnA() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.settle();
    }

    @Test
    void keepsOldCopyUntilNewOneIsAvailable() {
        placedOnA();

        lead.declare("a", ClusterRegistration::asDraining);

        assertThat(lead.states())
                .containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().trigger())
                .hasFieldOrPropertyWithValue("type", "ClusterDrained")
                .hasFieldOrPropertyWithValue("detail", "a is being drained");
        assertThat(lead.decision().choices().get(0).why())
                .startsWith("back -> b: it moves because a is being drained.");
    }

    @Test
    void removesAllCopiesFromDrainedCluster() {
        placedOnA();

        lead.declare("a", ClusterRegistration::asDraining);
        lead.settle();

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void doesNotMoveCopiesOfCordonedCluster() {
        placedOnA();

        lead.declare("a", ClusterRegistration::asCordoned);
        lead.settle();

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void keepsPreviousRegistrationWhenNewOneIsInvalid() {
        placedOnA();
        lead.register("b", "b.example.org", true);

        lead.give(new LeadInput.RegistrationRefused("b"));
        lead.declare("a", ClusterRegistration::asDraining);

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void staysOnClusterWithOnlyInvalidRegistration() {
        placedOnA();

        lead.give(new LeadInput.RegistrationRead("a", null));
        lead.give(new LeadInput.RegistrationRefused("a"));
        lead.drain();

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void explainsPendingDrainAndMovesLater() {
        placedOnA();
        lead.node("b", LeadFixture.NODE, LeadFixture.NODE);

        lead.declare("a", ClusterRegistration::asDraining);

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(lead.decision().pending())
                .extracting(p -> p.component() + ": " + p.message())
                .containsExactly(
                        "back: a is being drained; no other cluster can take it now",
                        "front: a is being drained; no other cluster can take it now");
        assertThat(lead.decision().pending().get(0).reasons())
                .containsEntry("InsufficientCapacity", 1)
                .containsEntry("Cordoned", 1);

        lead.node("b", LeadFixture.NODE, Resources.ZERO);
        lead.drain();
        lead.settle();

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void updatesCopyThatCannotLeave() {
        placedOnA();
        lead.node("b", LeadFixture.NODE, LeadFixture.NODE);
        lead.declare("a", ClusterRegistration::asDraining);

        lead.wish(ShopWishes.wish(ShopWishes.two(), 7));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(lead.the("front", "a").generation()).isEqualTo(7);
        assertThat(lead.decision().pending()).hasSize(2);
    }

    @Test
    void continuesFirstStartWithoutAlternative() {
        lead.node("b", LeadFixture.NODE, LeadFixture.NODE);
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");

        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(lead.states()).containsExactly("front@a:Preparing");
        lead.says("front", "a", CopyCondition.Available);

        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void movesFirstStartToOtherCluster() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");

        lead.declare("a", ClusterRegistration::asDraining);

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void finishesMoveWhenDrainIsCancelled() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 1));
        lead.sheet("front a=0.9 b=0.89", "back a=0.9 b=0.89");
        lead.settle();
        lead.declare("a", ClusterRegistration::asDraining);

        lead.declare("a", ClusterRegistration::asOpen);
        lead.settle();

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void usesScoresAgainAfterDrain() {
        placedOnA();
        lead.declare("a", ClusterRegistration::asDraining);
        lead.settle();

        lead.declare("a", ClusterRegistration::asOpen);
        lead.settle();

        assertThat(lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    private void failOnThreeClustersDuringDrainOfA() {
        for (String more : List.of("c", "d", "e")) {
            lead.cluster(more);
        }
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        lead.settle();
        lead.declare("a", ClusterRegistration::asDraining);
        List.of("b", "c", "d").forEach(cluster -> lead.says("front", cluster, CopyCondition.Failed));
    }

    private static final String LEFT_ALONE =
            "front failed 3 times and is left alone until its spec changes: Failed in b:"
                    + " the roll-out failed; Failed in c: the roll-out failed; Failed in d: the roll-out failed";

    @Test
    void keepsServingCopyWhenEveryMoveFails() {
        failOnThreeClustersDuringDrainOfA();
        assertThat(lead.states())
                .containsExactly("front@a:Serving", "front@b:Retired", "front@c:Retired", "front@d:Retired");
        assertThat(lead.decision().pending().get(0).message()).isEqualTo(LEFT_ALONE);

        lead.endTerm();
        lead.lead(9, "term-b");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending().get(0).message()).isEqualTo(LEFT_ALONE);

        lead.give(new LeadInput.ResumeRequested(LeadFixture.APP, lead.decision().stamp(), null));
        lead.drain();
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@b:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void clearsPendingReasonWhenDrainIsCancelled() {
        failOnThreeClustersDuringDrainOfA();
        lead.declare("a", ClusterRegistration::asOpen);
        lead.settle();

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    /**
     * A component was given up after three failed moves, and then its cluster is lost. No copy serves any more, so the
     * lead must try one more cluster.
     */
    @Test
    void restartsGivenUpComponentWhenClusterIsLost() {
        failOnThreeClustersDuringDrainOfA();
        lead.silence("a");

        assertThat(lead.state("front", "a")).isEqualTo(CopyState.Stranded);
        assertThat(lead.state("front", "e")).isEqualTo(CopyState.Preparing);
        assertThat(lead.decision().pending().get(0).message())
                .startsWith("front failed 3 times and is left alone in e until its spec changes: Failed in b:");

        lead.says("front", "e", CopyCondition.Failed);
        assertThat(lead.state("front", "e")).isEqualTo(CopyState.Preparing);
        lead.says("front", "e", CopyCondition.Available);
        assertThat(lead.state("front", "e")).isEqualTo(CopyState.Serving);
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void movesLastAttemptWhenItsClusterIsDrained() {
        lead.cluster("c");
        lead.cluster("d");
        lead.cluster("e");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        List.of("a", "b", "c").forEach(cluster -> lead.says("front", cluster, CopyCondition.Failed));

        lead.declare("c", ClusterRegistration::asDraining);
        lead.says("front", "d", CopyCondition.Failed);

        assertThat(lead.states())
                .containsExactly("front@a:Retired", "front@b:Retired", "front@c:Retired", "front@d:Preparing");
        assertThat(lead.decision().pending().get(0).message())
                .startsWith("front failed 3 times and is left alone in d until its spec changes: Failed in a:");
    }

    @Test
    void continuesDrainInNextTerm() {
        placedOnA();
        lead.declare("a", ClusterRegistration::asDraining);
        lead.endTerm();
        lead.lead(9, "term-b");

        lead.settle();

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void endsRetirementOnClusterRemovedForGood() {
        placedOnA();
        lead.silence("a");
        lead.says("back", "b", CopyCondition.Available);
        lead.says("front", "b", CopyCondition.Available);
        assertThat(lead.states())
                .containsExactly("back@a:Retired", "back@b:Serving", "front@a:Retired", "front@b:Serving");

        lead.declare("a", ClusterRegistration::asForgotten);

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@b:Serving");
        assertThat(lead.decision().trigger()).hasFieldOrPropertyWithValue("detail", "a is gone for good");
    }

    @Test
    void keepsRunningCopyOnClusterRemovedForGood() {
        placedOnA();

        lead.declare("a", ClusterRegistration::asForgotten);

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Preparing);
    }

    @Test
    void ignoresSilenceOfRemovedCluster() {
        placedOnA();
        lead.declare("a", ClusterRegistration::asDraining);
        lead.settle();

        lead.remove("a");
        lead.hush("a");
        lead.pass(Duration.ofSeconds(3));

        assertThat(lead.events)
                .filteredOn(e -> "a".equals(e.cluster()))
                .extracting(Event::reason)
                .doesNotContain("ClusterSuspected", "ClusterLost");
    }

    @Test
    void leavesUnregisteredCluster() {
        placedOnA();

        lead.remove("a");

        assertThat(lead.states())
                .containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving", "front@b:Preparing");
        assertThat(lead.decision().trigger()).hasFieldOrPropertyWithValue("detail", "a is not registered any more");
    }

    @Test
    void replacesCopiesOnLostUnregisteredCluster() {
        placedOnA();

        lead.remove("a");
        lead.silence("a");

        assertThat(lead.states())
                .containsExactly("back@a:Stranded", "back@b:Preparing", "front@a:Stranded", "front@b:Preparing");
    }
}
