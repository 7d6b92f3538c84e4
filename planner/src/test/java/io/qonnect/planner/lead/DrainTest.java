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
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void twoClusters() {
        stage.cluster("a");
        stage.cluster("b");
    }

    private void placedOnA() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.settle();
    }

    @Test
    void keepsOldCopyUntilNewOneIsAvailable() {
        placedOnA();

        stage.declare("a", ClusterRegistration::asDraining);

        assertThat(stage.states())
                .containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving", "front@b:Preparing");
        assertThat(stage.decision().trigger())
                .hasFieldOrPropertyWithValue("type", "ClusterDrained")
                .hasFieldOrPropertyWithValue("detail", "a is being drained");
        assertThat(stage.decision().choices().get(0).why()).contains("a is being drained");
    }

    @Test
    void removesAllCopiesFromDrainedCluster() {
        placedOnA();

        stage.declare("a", ClusterRegistration::asDraining);
        stage.settle();

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void doesNotMoveCopiesOfCordonedCluster() {
        placedOnA();

        stage.declare("a", ClusterRegistration::asCordoned);
        stage.settle();

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void keepsPreviousRegistrationWhenNewOneIsInvalid() {
        placedOnA();
        stage.register("b", "b.example.org", true);

        stage.give(new Input.RegistrationRefused("b"));
        stage.declare("a", ClusterRegistration::asDraining);

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void staysOnClusterWithOnlyInvalidRegistration() {
        placedOnA();

        stage.give(new Input.RegistrationRead("a", null));
        stage.give(new Input.RegistrationRefused("a"));
        stage.drain();

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    @Test
    void explainsPendingDrainAndMovesLater() {
        placedOnA();
        stage.node("b", LeadFixture.NODE, LeadFixture.NODE);

        stage.declare("a", ClusterRegistration::asDraining);

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(stage.decision().pending())
                .extracting(p -> p.component() + ": " + p.message())
                .containsExactly(
                        "back: a is being drained; no other cluster can take it now",
                        "front: a is being drained; no other cluster can take it now");
        assertThat(stage.decision().pending().get(0).reasons())
                .containsEntry("InsufficientCapacity", 1)
                .containsEntry("Cordoned", 1);

        stage.node("b", LeadFixture.NODE, Resources.ZERO);
        stage.drain();
        stage.settle();

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void updatesCopyThatCannotLeave() {
        placedOnA();
        stage.node("b", LeadFixture.NODE, LeadFixture.NODE);
        stage.declare("a", ClusterRegistration::asDraining);

        stage.wish(ShopWishes.wish(ShopWishes.two(), 7));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");

        assertThat(stage.the("front", "a").generation()).isEqualTo(7);
        assertThat(stage.decision().pending()).hasSize(2);
    }

    @Test
    void continuesFirstStartWithoutAlternative() {
        stage.node("b", LeadFixture.NODE, LeadFixture.NODE);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");

        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        stage.says("front", "a", CopyCondition.Available);

        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void movesFirstStartToOtherCluster() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");

        stage.declare("a", ClusterRegistration::asDraining);

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void finishesMoveWhenDrainIsCancelled() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.89", "back a=0.9 b=0.89");
        stage.settle();
        stage.declare("a", ClusterRegistration::asDraining);

        stage.declare("a", ClusterRegistration::asOpen);
        stage.settle();

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void usesScoresAgainAfterDrain() {
        placedOnA();
        stage.declare("a", ClusterRegistration::asDraining);
        stage.settle();

        stage.declare("a", ClusterRegistration::asOpen);
        stage.settle();

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
    }

    private void failOnThreeClustersDuringDrainOfA() {
        for (String more : List.of("c", "d", "e")) {
            stage.cluster(more);
        }
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        stage.settle();
        stage.declare("a", ClusterRegistration::asDraining);
        List.of("b", "c", "d").forEach(cluster -> stage.says("front", cluster, CopyCondition.Failed));
    }

    private static final String LEFT_ALONE =
            "front failed 3 times and is left alone until its wish changes: Failed in b:"
                    + " the roll-out failed; Failed in c: the roll-out failed; Failed in d: the roll-out failed";

    @Test
    void keepsServingCopyWhenEveryMoveFails() {
        failOnThreeClustersDuringDrainOfA();
        assertThat(stage.states())
                .containsExactly("front@a:Serving", "front@b:Retired", "front@c:Retired", "front@d:Retired");
        assertThat(stage.decision().pending().get(0).message()).isEqualTo(LEFT_ALONE);

        stage.endTerm();
        stage.lead(9, "term-b");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending().get(0).message()).isEqualTo(LEFT_ALONE);

        stage.give(new Input.ResumeRequested(LeadFixture.APP, stage.decision().stamp()));
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@b:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void clearsPendingReasonWhenDrainIsCancelled() {
        failOnThreeClustersDuringDrainOfA();
        stage.declare("a", ClusterRegistration::asOpen);
        stage.settle();

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    /** No copy serves then, and one more cluster is better than none. */
    @Test
    void restartsGivenUpComponentWhenClusterIsLost() {
        failOnThreeClustersDuringDrainOfA();
        stage.silence("a");

        assertThat(stage.state("front", "a")).isEqualTo(CopyState.Stranded);
        assertThat(stage.state("front", "e")).isEqualTo(CopyState.Preparing);
        assertThat(stage.decision().pending().get(0).message())
                .startsWith("front failed 3 times and is left alone in e until its wish changes: Failed in b:");

        stage.says("front", "e", CopyCondition.Failed);
        assertThat(stage.state("front", "e")).isEqualTo(CopyState.Preparing);
        stage.says("front", "e", CopyCondition.Available);
        assertThat(stage.state("front", "e")).isEqualTo(CopyState.Serving);
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void movesLastAttemptWhenItsClusterIsDrained() {
        stage.cluster("c");
        stage.cluster("d");
        stage.cluster("e");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        List.of("a", "b", "c").forEach(cluster -> stage.says("front", cluster, CopyCondition.Failed));

        stage.declare("c", ClusterRegistration::asDraining);
        stage.says("front", "d", CopyCondition.Failed);

        assertThat(stage.states())
                .containsExactly("front@a:Retired", "front@b:Retired", "front@c:Retired", "front@d:Preparing");
        assertThat(stage.decision().pending().get(0).message())
                .startsWith("front failed 3 times and is left alone in d until its wish changes: Failed in a:");
    }

    @Test
    void continuesDrainInNextTerm() {
        placedOnA();
        stage.declare("a", ClusterRegistration::asDraining);
        stage.endTerm();
        stage.lead(9, "term-b");

        stage.settle();

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
    }

    @Test
    void endsRetirementOnClusterRemovedForGood() {
        placedOnA();
        stage.silence("a");
        stage.says("back", "b", CopyCondition.Available);
        stage.says("front", "b", CopyCondition.Available);
        assertThat(stage.states())
                .containsExactly("back@a:Retired", "back@b:Serving", "front@a:Retired", "front@b:Serving");

        stage.declare("a", ClusterRegistration::asForgotten);

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@b:Serving");
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("detail", "a is gone for good");
    }

    @Test
    void keepsRunningCopyOnClusterRemovedForGood() {
        placedOnA();

        stage.declare("a", ClusterRegistration::asForgotten);

        assertThat(stage.state("back", "a")).isEqualTo(CopyState.Serving);
        assertThat(stage.state("back", "b")).isEqualTo(CopyState.Preparing);
    }

    @Test
    void ignoresSilenceOfRemovedCluster() {
        placedOnA();
        stage.declare("a", ClusterRegistration::asDraining);
        stage.settle();

        stage.remove("a");
        stage.hush("a");
        stage.pass(Duration.ofSeconds(3));

        assertThat(stage.events)
                .filteredOn(e -> "a".equals(e.cluster()))
                .extracting(Event::reason)
                .doesNotContain("ClusterSuspected", "ClusterLost");
    }

    @Test
    void leavesUnregisteredCluster() {
        placedOnA();

        stage.remove("a");

        assertThat(stage.states())
                .containsExactly("back@a:Serving", "back@b:Preparing", "front@a:Serving", "front@b:Preparing");
        assertThat(stage.decision().trigger()).hasFieldOrPropertyWithValue("detail", "a is not registered any more");
    }

    @Test
    void replacesCopiesOnLostUnregisteredCluster() {
        placedOnA();

        stage.remove("a");
        stage.silence("a");

        assertThat(stage.states())
                .containsExactly("back@a:Stranded", "back@b:Preparing", "front@a:Stranded", "front@b:Preparing");
    }
}
