package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A component whose Jobs are all complete. It would repeat its work if it were started anywhere. */
class CompletedJobTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void completeOnA() {
        stage.cluster("a");
        stage.cluster("b");
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.completes("front", "a");
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void ignoresBetterOffer() {
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).containsExactly("front@a:Serving");

        stage.wish(ShopWishes.wish(ShopWishes.one().only(Objective.cost), 2));
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);
    }

    @Test
    void leavesDrainedClusterWithoutReplacement() {
        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.the("front", "a").reason()).isEqualTo("a is being drained, and its work is done");

        stage.says("front", "a", CopyCondition.Gone);
        stage.pass(Duration.ofSeconds(5));
        assertThat(stage.states()).isEmpty();
        assertThat(stage.decision().pending()).isEmpty();
    }

    /** A stop command would wait for the cluster, and then delete the Job and its results without a replacement. */
    @Test
    void staysCompletedWhenLostClusterReturns() {
        Stamp stamp = stage.the("front", "a").stamp();
        stage.silence("a");
        stage.pass(Duration.ofSeconds(30));
        stage.sheet("front b=0.9");
        assertThat(stage.states()).containsExactly("front@a:Stranded");

        stage.heal("a");
        stage.pass(Duration.ofSeconds(30));
        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").stamp()).as("no command was given").isEqualTo(stamp);
    }

    @Test
    void isNotReplacedWhenNodesAreNotReady() {
        stage.failNode("a");
        stage.pass(Duration.ofSeconds(30));

        assertThat(stage.states()).containsExactly("front@a:Stranded");
    }

    @Test
    void awaitsLostClusterForUnchangedJob() {
        stage.silence("a");
        stage.wish(ShopWishes.wish(ShopWishes.one().only(Objective.cost), 2));
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).containsExactly("front@a:Stranded");

        stage.heal("a");
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);
    }

    @Test
    void keepsResultsWhenLostClusterIsDrained() {
        stage.silence("a");
        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Stranded");

        stage.heal("a");
        assertThat(stage.states()).containsExactly("front@a:Retired");
    }

    @Test
    void doesNotRestartWhenClusterIsRemovedForGood() {
        stage.silence("a");
        stage.declare("a", ClusterRegistration::asForgotten);
        assertThat(stage.states()).isEmpty();

        stage.sheet("front b=0.9");
        assertThat(stage.states()).isEmpty();
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void staysDuringDrainWithClaims() {
        List<JsonNode> manifests = new ArrayList<>(front().manifests());
        manifests.add(Json.mapper().createObjectNode().put("kind", "PersistentVolumeClaim"));
        stage.wish(ShopWishes.wish(new SpecBuilder().component(with(manifests)).only(Objective.energy), 2));
        stage.sheet("front a=0.9 b=0.5");
        stage.completes("front", "a");

        stage.declare("a", ClusterRegistration::asDraining);
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("a is being drained; front has done its work there, and its claims may hold the results: it"
                        + " stays until its wish changes or is deleted");
        assertThat(stage.eventCodes()).contains("DataKept").doesNotContain("Unschedulable");

        stage.declare("a", ClusterRegistration::asOpen);
        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void staysCompletedUnderNextLeader() {
        LeadFixture next = new LeadFixture(stage);
        next.sheet("front b=0.9 a=0.1");

        assertThat(next.states()).containsExactly("front@a:Serving");
    }

    @Test
    void runsAgainWhenManifestsChange() {
        List<JsonNode> manifests = front().manifests();
        ComponentSpec changed = with(manifests.subList(1, manifests.size()));

        stage.wish(ShopWishes.wish(new SpecBuilder().component(changed).only(Objective.energy), 2));
        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.state("front", "b")).isEqualTo(CopyState.Preparing);
    }

    private static ComponentSpec front() {
        return ShopWishes.one().build().components().get(0);
    }

    private static ComponentSpec with(List<JsonNode> manifests) {
        ComponentSpec old = front();
        return new ComponentSpec(
                old.name(),
                old.tiers(),
                old.replicas(),
                old.request(),
                old.largestPod(),
                old.requestOnce(),
                old.affinity(),
                old.connectivity(),
                manifests);
    }

    /**
     * A completed Job needs no new address. Rebinding would change the Job, and an old copy of the provider would be
     * kept forever.
     */
    @Test
    void keepsBindingWhenProviderMoves() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.says("back", "a", CopyCondition.Available);
        stage.completes("front", "a");
        var stamp = stage.the("front", "a").stamp();

        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        stage.says("back", "b", CopyCondition.Available);
        stage.pass(Duration.ofSeconds(5));
        stage.says("back", "a", CopyCondition.Gone);

        assertThat(stage.states()).containsExactly("back@b:Serving", "front@a:Serving");
        assertThat(stage.the("front", "a").stamp()).isEqualTo(stamp);
    }
}
