package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.ServiceLevelStage.SHEET;
import static io.qonnect.planner.lead.ServiceLevelStage.front;
import static io.qonnect.planner.lead.ServiceLevelStage.wish;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Edge;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Service levels of components that are not free to go anywhere. */
class ServiceLevelLimitsTest {
    private final ServiceLevelStage stage = new ServiceLevelStage();

    @Test
    void saysOnceThatNoOtherClusterFitsAndMovesWhenOneDoes() {
        stage.publish(wish(front()), 1, "front a=0.9 b=0.5");
        stage.lead.declare("b", ClusterRegistration::asCordoned);

        stage.window(450);
        int decisions = stage.lead.log.size();
        stage.window(600);
        stage.lead.sheet("front a=0.9 b=0.6");

        assertThat(stage.lastStep()).endsWith("It stays, because no other cluster can take it now.");
        assertThat(stage.lead.decision().pending()).isEmpty();
        assertThat(stage.lead.log).hasSize(decisions);
        stage.lead.declare("b", ClusterRegistration::asOpen);
        assertThat(stage.route()).containsExactly("a", "b");
    }

    @Test
    void staysWithItsData() {
        List<JsonNode> manifests = new ArrayList<>(front().manifests());
        ObjectNode claim =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("name", "data").put("namespace", "shop");
        manifests.add(claim);
        stage.publish(wish(front().withManifests(manifests)), 1, SHEET);

        stage.window(450);

        assertThat(stage.lead.states()).containsExactly("front@a:Serving");
        assertThat(stage.lastStep()).endsWith("It stays, because its data is there, in its claims.");
        assertThat(stage.lead.decision().pending()).isEmpty();
    }

    @Test
    void exclusiveComponentGoesThereAndBack() {
        stage.lead.watch(4_000, "a", "b", "c");
        stage.publish(wish(front()).exclusive(), 1, SHEET);

        for (int window = 0; window < 3; window++) {
            stage.window(450);
            stage.lead.settle();
        }

        assertThat(stage.route()).containsExactly("a", "b", "a");
        assertThat(stage.lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void jointChoiceKeepsRequiredDistancesAndAvoidsTheSlowCluster() {
        connected(Map.of("b", "80 ms", "c", "5 ms"));

        stage.window(450);
        stage.lead.settle();
        stage.window(120);
        stage.lead.settle();

        assertThat(stage.route()).containsExactly("a", "c");
        assertThat(stage.lead.states()).containsExactly("back@a:Serving", "front@c:Serving");
    }

    @Test
    void jointChoiceGoesThereAndBack() {
        connected(Map.of("b", "5 ms", "c", "5 ms"));

        for (int window = 0; window < 3; window++) {
            stage.window(450);
            stage.lead.settle();
        }

        assertThat(stage.route()).containsExactly("a", "b", "a");
    }

    @Test
    void jointChoiceStaysWhenEveryOtherClusterIsTooFar() {
        connected(Map.of("b", "80 ms", "c", "80 ms"));

        stage.window(450);

        assertThat(stage.lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(stage.lastStep()).endsWith("It stays, because no other cluster can take it now.");
        assertThat(stage.lead.decision().pending()).isEmpty();
    }

    /** Publishes front, which must be within 20 ms of back. Back can run only in a. */
    private void connected(Map<String, String> fromA) {
        stage.lead.declare("a", open -> open.withConnectivity(new Connectivity(null, null, null, fromA)));
        ComponentSpec plain = Bookinfo.component("front", Tier.edge, "back");
        Edge edge = plain.connectivity().get(0);
        Edge limited = new Edge(edge.target(), edge.service(), edge.port(), new Edge.Limit(20, "20 ms", false));
        ComponentSpec front = new ComponentSpec(
                "front", plain.tiers(), 1, plain.request(), plain.affinity(), List.of(limited), plain.manifests());
        SpecBuilder both =
                wish(front.withServiceLevel(ServiceLevelStage.LEVEL)).component(Bookinfo.component("back", Tier.edge));
        stage.publish(both, 1, SHEET, "back a=0.9");
    }
}
