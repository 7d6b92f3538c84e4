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

/** Tests a component whose Jobs are all complete. Starting the component again in any cluster would repeat its work. */
class CompletedJobTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void completeOnA() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.completes("front", "a");
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void ignoresBetterOffer() {
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Serving");

        lead.wish(ShopWishes.wish(ShopWishes.one().only(Objective.cost), 2));
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.the("front", "a").generation()).isEqualTo(2);
    }

    @Test
    void leavesDrainedClusterWithoutReplacement() {
        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.the("front", "a").reason()).isEqualTo("a is being drained, and its work is done");

        lead.says("front", "a", CopyCondition.Gone);
        lead.pass(Duration.ofSeconds(5));
        assertThat(lead.states()).isEmpty();
        assertThat(lead.decision().pending()).isEmpty();
    }

    /**
     * The lead must not stop a completed copy in a lost cluster. The stop command would take effect when the cluster
     * returns, and delete the Job and its results without a replacement.
     */
    @Test
    void staysCompletedWhenLostClusterReturns() {
        Stamp stamp = lead.the("front", "a").stamp();
        lead.silence("a");
        lead.pass(Duration.ofSeconds(30));
        lead.sheet("front b=0.9");
        assertThat(lead.states()).containsExactly("front@a:Stranded");

        lead.heal("a");
        lead.pass(Duration.ofSeconds(30));
        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.the("front", "a").stamp()).as("no command was given").isEqualTo(stamp);
    }

    @Test
    void isNotReplacedWhenNodesAreNotReady() {
        lead.failNode("a");
        lead.pass(Duration.ofSeconds(30));

        assertThat(lead.states()).containsExactly("front@a:Stranded");
    }

    @Test
    void awaitsLostClusterForUnchangedJob() {
        lead.silence("a");
        lead.wish(ShopWishes.wish(ShopWishes.one().only(Objective.cost), 2));
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Stranded");

        lead.heal("a");
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.the("front", "a").generation()).isEqualTo(2);
    }

    @Test
    void keepsResultsWhenLostClusterIsDrained() {
        lead.silence("a");
        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(lead.states()).containsExactly("front@a:Stranded");

        lead.heal("a");
        assertThat(lead.states()).containsExactly("front@a:Retired");
    }

    @Test
    void doesNotRestartWhenClusterIsRemovedForGood() {
        lead.silence("a");
        lead.declare("a", ClusterRegistration::asForgotten);
        assertThat(lead.states()).isEmpty();

        lead.sheet("front b=0.9");
        assertThat(lead.states()).isEmpty();
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void staysDuringDrainWithClaims() {
        List<JsonNode> manifests = new ArrayList<>(front().manifests());
        manifests.add(Json.mapper().createObjectNode().put("kind", "PersistentVolumeClaim"));
        lead.wish(ShopWishes.wish(new SpecBuilder().component(with(manifests)).only(Objective.energy), 2));
        lead.sheet("front a=0.9 b=0.5");
        lead.completes("front", "a");

        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("a is being drained; front has done its work there, and its PVCs may hold the results: it"
                        + " stays until its spec changes or is deleted");
        assertThat(lead.eventCodes()).contains("DataKept").doesNotContain("Unschedulable");

        lead.declare("a", ClusterRegistration::asOpen);
        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void staysCompletedUnderNextLeader() {
        LeadFixture next = new LeadFixture(lead);
        next.sheet("front b=0.9 a=0.1");

        assertThat(next.states()).containsExactly("front@a:Serving");
    }

    @Test
    void runsAgainWhenManifestsChange() {
        List<JsonNode> manifests = front().manifests();
        ComponentSpec changed = with(manifests.subList(1, manifests.size()));

        lead.wish(ShopWishes.wish(new SpecBuilder().component(changed).only(Objective.energy), 2));
        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.state("front", "b")).isEqualTo(CopyState.Preparing);
    }

    private static ComponentSpec front() {
        return ShopWishes.one().build().components().get(0);
    }

    private static ComponentSpec with(List<JsonNode> manifests) {
        ComponentSpec old = front();
        return ComponentSpec.builder(old.name(), old.replicas(), old.request())
                .tiers(old.tiers())
                .largestPod(old.largestPod())
                .requestOnce(old.requestOnce())
                .affinity(old.affinity())
                .connectivity(old.connectivity())
                .manifests(manifests)
                .build();
    }

    /**
     * A completed Job must keep its binding, because it needs no new address. Rebinding would change the Job, and an
     * old copy of the provider would be kept forever.
     */
    @Test
    void keepsBindingWhenProviderMoves() {
        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        lead.says("back", "a", CopyCondition.Available);
        lead.completes("front", "a");
        var stamp = lead.the("front", "a").stamp();

        lead.wish(ShopWishes.wish(ShopWishes.two(), 2));
        lead.sheet("front a=0.9 b=0.5", "back b=0.9 a=0.5");
        lead.says("back", "b", CopyCondition.Available);
        lead.pass(Duration.ofSeconds(5));
        lead.says("back", "a", CopyCondition.Gone);

        assertThat(lead.states()).containsExactly("back@b:Serving", "front@a:Serving");
        assertThat(lead.the("front", "a").stamp()).isEqualTo(stamp);
    }

    /** Runs a changed Job in b, and drains a while the old copy there has its grace. */
    private void completeOnBDuringDrain() {
        List<JsonNode> manifests = front().manifests();
        lead.wish(ShopWishes.wish(
                new SpecBuilder()
                        .component(with(manifests.subList(1, manifests.size())))
                        .only(Objective.energy),
                2));
        lead.sheet("front b=0.9 a=0.1");
        lead.completes("front", "b");
        lead.pass(lead.steadyFor());
        lead.declare("a", ClusterRegistration::asDraining);
    }

    @Test
    void replacedCopyDrainsForItsGraceAlthoughTheWorkIsDone() {
        completeOnBDuringDrain();
        assertThat(lead.states()).containsExactly("front@a:Draining", "front@b:Serving");

        lead.pass(lead.drainGrace().multipliedBy(2));

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    @Test
    void replacedCopyLeavesWhenItsSuccessorIsDrainedToo() {
        completeOnBDuringDrain();

        lead.declare("b", ClusterRegistration::asDraining);
        lead.pass(lead.drainGrace().multipliedBy(2));

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Retired");
    }

    @Test
    void replacedCopyLeavesWhenItsSuccessorIsLost() {
        completeOnBDuringDrain();

        lead.silence("b");
        lead.pass(Duration.ofSeconds(30));

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Stranded");
    }
}
