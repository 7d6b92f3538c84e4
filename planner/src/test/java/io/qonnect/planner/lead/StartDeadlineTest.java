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

/** Each component sets its own start deadline. */
class StartDeadlineTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void clusters() {
        for (String cluster : new String[] {"a", "b", "c", "d"}) {
            stage.cluster(cluster);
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
        return new ComponentSpec(
                like.name(),
                like.tiers(),
                like.replicas(),
                like.request(),
                like.affinity(),
                like.connectivity(),
                List.of(deployment));
    }

    private void starts(ComponentSpec component) {
        stage.wish(ShopWishes.wish(new SpecBuilder().component(component).only(Objective.energy), 1));
        stage.sheet("front a=0.9 b=0.5 c=0.4 d=0.3");
        stage.says("front", "a", CopyCondition.Progressing);
    }

    private void waitsFor(Duration time) {
        stage.pass(time.minusMillis(200));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        stage.pass(Duration.ofMillis(400));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void usesDeadlineOfWish() {
        starts(front("{\"progressDeadlineSeconds\":30}").withStartDeadline(100));
        waitsFor(Duration.ofSeconds(100));
    }

    @Test
    void leavesAClusterWhoseQuotaRefusesThePods() {
        starts(front("{\"progressDeadlineSeconds\":600}"));
        stage.says(
                "front",
                "a",
                CopyCondition.Progressing,
                "FailedCreate",
                "front: pods \"front-7d9c\" is forbidden: exceeded quota: none, requested: pods=1, used: pods=0, limited: pods=0");
        waitsFor(stage.progressDeadline().dividedBy(4));
    }

    @Test
    void usesDeadlineOfManifests() {
        starts(front("{\"progressDeadlineSeconds\":40}"));
        waitsFor(Duration.ofSeconds(40));
    }

    @Test
    void usesDefaultDeadline() {
        starts(front("{}"));
        waitsFor(stage.startDeadline());
    }

    /** The Deployment has a deadline of its own: ten minutes if the manifest does not set one. */
    @Test
    void ignoresProgressDeadlineOfDeployment() {
        starts(front("{}").withStartDeadline(100));
        stage.says("front", "a", CopyCondition.Failed, "ProgressDeadlineExceeded", "no progress");
        waitsFor(Duration.ofSeconds(100));
    }

    @Test
    void pausesWhileImageIsPulled() {
        starts(front("{}"));
        stage.pass(Duration.ofSeconds(5));
        stage.pauses("front", "a", "Pulling");
        stage.pass(Duration.ofMinutes(20));
        stage.says("front", "a", CopyCondition.Progressing);
        waitsFor(stage.startDeadline().minusSeconds(5));
    }

    @Test
    void resumesAfterPauseOfOneHour() {
        starts(front("{}"));
        stage.pauses("front", "a", "Pulling");
        waitsFor(Duration.ofHours(1).plus(stage.startDeadline()));
    }

    @Test
    void isSuspendedForPausedDeployment() {
        starts(front("{}"));
        stage.pauses("front", "a", "DeploymentPaused");
        stage.pass(Duration.ofMinutes(65));
        assertThat(stage.states()).containsExactly("front@a:Preparing");

        stage.says("front", "a", CopyCondition.Progressing);
        waitsFor(stage.startDeadline());
    }

    @Test
    void isSuspendedForPausedManifest() {
        starts(front("{\"paused\":true}"));
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
    }

    @Test
    void triesNoOtherClusterForMissingCommand() {
        starts(front("{}"));
        String text = "exec: \"/no/such/program\": stat /no/such/program: no such file or directory";
        stage.says("front", "a", CopyCondition.Failed, "StartError", text);

        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("front failed and is left alone until its wish changes: Failed in a: " + text);
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.states()).containsExactly("front@a:Preparing");

        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofMinutes(5));
        assertThat(next.states()).containsExactly("front@a:Preparing");

        next.give(new Input.ResumeRequested(LeadFixture.APP, next.decision().stamp()));
        next.drain();
        assertThat(next.states()).as("an operator has it tried again").contains("front@b:Preparing");
    }

    @Test
    void triesOtherClusterWhenImagePullIsForbidden() {
        starts(front("{}"));
        stage.says("front", "a", CopyCondition.Failed, "ErrImageNeverPull", "image is not present");
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }
}
