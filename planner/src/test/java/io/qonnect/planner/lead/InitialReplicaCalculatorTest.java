package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InitialReplicaCalculatorTest {
    private final LeadFixture lead = new LeadFixture();

    private void movesWithTwoPods(String beside) {
        ComponentSpec plain = StartDeadlineCalculatorTest.front("{}");
        List<JsonNode> manifests = new ArrayList<>(plain.manifests());
        manifests.add(Json.mapper().createObjectNode().put("kind", beside));
        ComponentSpec front = ComponentSpec.builder(plain.name(), plain.replicas(), plain.request())
                .tiers(plain.tiers())
                .affinity(plain.affinity())
                .connectivity(plain.connectivity())
                .manifests(manifests)
                .build();
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(ShopWishes.wish(new SpecBuilder().component(front).only(Objective.energy), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        lead.says("front", "a", CopyCondition.Available, "Scaled", "it has two pods now");
        lead.sheet("front b=0.9 a=0.5");
    }

    @Test
    void startsWithReplicasOfPreviousCopy() {
        movesWithTwoPods("HorizontalPodAutoscaler");
        assertThat(lead.the("front", "b").replicas()).isEqualTo(2);
        assertThat(lead.the("front", "b").request())
                .isEqualTo(lead.the("front", "a").request().times(2));
    }

    @Test
    void startsOtherComponentsAsWished() {
        movesWithTwoPods("Service");
        assertThat(lead.the("front", "b").replicas()).isEqualTo(1);
    }

    @Test
    void chargesTheInheritedReplicasAfterTheMove() {
        movesWithTwoPods("HorizontalPodAutoscaler");
        lead.settle();
        Copy copy = lead.the("front", "b");

        lead.report(
                "b",
                ComponentReport.builder(
                                LeadFixture.APP.component("front"),
                                copy.stamp(),
                                copy.generation(),
                                CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(2)
                        .wantedReplicas(2)
                        .requests(copy.request())
                        .build());

        assertThat(lead.decision().scaled("front")).isEqualTo(copy.request());
    }
}
