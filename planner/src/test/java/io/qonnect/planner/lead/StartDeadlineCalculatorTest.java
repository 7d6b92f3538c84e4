package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.CopyCondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests start deadlines that are set per component. */
class StartDeadlineCalculatorTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void clusters() {
        for (String cluster : new String[] {"a", "b", "c", "d"}) {
            lead.cluster(cluster);
        }
    }

    static ComponentSpec front(String deploymentSpec) {
        ComponentSpec like = Bookinfo.component("front", Tier.edge);
        JsonNode deployment = Json.mapper()
                .createObjectNode()
                .put("kind", "Deployment")
                .set(
                        "spec",
                        Json.tryRead(deploymentSpec.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                                .orElseThrow());
        return ComponentSpec.builder(like.name(), like.replicas(), like.request())
                .tiers(like.tiers())
                .affinity(like.affinity())
                .connectivity(like.connectivity())
                .manifests(List.of(deployment))
                .build();
    }

    private void starts(ComponentSpec component) {
        lead.wish(ShopWishes.wish(new SpecBuilder().component(component).only(Objective.energy), 1));
        lead.sheet("front a=0.9 b=0.5 c=0.4 d=0.3");
        lead.says("front", "a", CopyCondition.Progressing);
    }

    private void waitsFor(Duration time) {
        lead.pass(time.minusMillis(200));
        assertThat(lead.states()).containsExactly("front@a:Preparing");
        lead.pass(Duration.ofMillis(400));
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void usesDeadlineOfWish() {
        starts(front("{\"progressDeadlineSeconds\":30}").withStartDeadline(100));
        waitsFor(Duration.ofSeconds(100));
    }

    @Test
    void leavesAClusterWhoseQuotaRefusesThePods() {
        starts(front("{\"progressDeadlineSeconds\":600}"));
        lead.says(
                "front",
                "a",
                CopyCondition.Progressing,
                "FailedCreate",
                "front: pods \"front-7d9c\" is forbidden: exceeded quota: none, requested: pods=1, used: pods=0, limited: pods=0");
        waitsFor(lead.progressDeadline().dividedBy(4));
    }

    @Test
    void usesDeadlineOfManifests() {
        starts(front("{\"progressDeadlineSeconds\":40}"));
        waitsFor(Duration.ofSeconds(40));
    }

    @Test
    void usesDefaultDeadline() {
        starts(front("{}"));
        waitsFor(lead.startDeadline());
    }

    /**
     * A Deployment has its own progress deadline, ten minutes by default. The lead must ignore that deadline and wait
     * for the component's start deadline.
     */
    @Test
    void ignoresProgressDeadlineOfDeployment() {
        starts(front("{}").withStartDeadline(100));
        lead.says("front", "a", CopyCondition.Failed, "ProgressDeadlineExceeded", "no progress");
        waitsFor(Duration.ofSeconds(100));
    }

    @Test
    void pausesWhileImageIsPulled() {
        starts(front("{}"));
        lead.pass(Duration.ofSeconds(5));
        lead.pauses("front", "a", "Pulling");
        lead.pass(Duration.ofMinutes(20));
        lead.says("front", "a", CopyCondition.Progressing);
        waitsFor(lead.startDeadline().minusSeconds(5));
    }

    @Test
    void resumesAfterPauseOfOneHour() {
        starts(front("{}"));
        lead.pauses("front", "a", "Pulling");
        waitsFor(Duration.ofHours(1).plus(lead.startDeadline()));
    }

    @Test
    void isSuspendedForPausedDeployment() {
        starts(front("{}"));
        lead.pauses("front", "a", "DeploymentPaused");
        lead.pass(Duration.ofMinutes(65));
        assertThat(lead.states()).containsExactly("front@a:Preparing");

        lead.says("front", "a", CopyCondition.Progressing);
        waitsFor(lead.startDeadline());
    }

    @Test
    void isSuspendedForPausedManifest() {
        starts(front("{\"paused\":true}"));
        lead.pass(Duration.ofMinutes(5));
        assertThat(lead.states()).containsExactly("front@a:Preparing");
    }

    @Test
    void triesNoOtherClusterForMissingCommand() {
        starts(front("{}"));
        String text = "exec: \"/no/such/program\": stat /no/such/program: no such file or directory";
        lead.says("front", "a", CopyCondition.Failed, "StartError", text);

        assertThat(lead.states()).containsExactly("front@a:Preparing");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("front failed and is left alone until its spec changes: Failed in a: " + text);
        lead.pass(Duration.ofMinutes(5));
        assertThat(lead.states()).containsExactly("front@a:Preparing");

        LeadFixture next = new LeadFixture(lead);
        next.pass(Duration.ofMinutes(5));
        assertThat(next.states()).containsExactly("front@a:Preparing");

        next.give(new LeadInput.ResumeRequested(LeadFixture.APP, next.decision().stamp(), null));
        next.drain();
        assertThat(next.states()).as("an operator has it tried again").contains("front@b:Preparing");
    }

    @Test
    void triesOtherClusterWhenImagePullIsForbidden() {
        starts(front("{}"));
        lead.says("front", "a", CopyCondition.Failed, "ErrImageNeverPull", "image is not present");
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }
}
