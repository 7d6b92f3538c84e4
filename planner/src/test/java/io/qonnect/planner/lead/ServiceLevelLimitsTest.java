package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.ServiceLevelFixture.SHEET;
import static io.qonnect.planner.lead.ServiceLevelFixture.front;
import static io.qonnect.planner.lead.ServiceLevelFixture.wish;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the service levels of components whose choice of clusters is restricted. */
class ServiceLevelLimitsTest {
    private final ServiceLevelFixture fixture = new ServiceLevelFixture();

    @Test
    void saysOnceThatNoOtherClusterFitsAndMovesWhenOneDoes() {
        fixture.publish(wish(front()), 1, "front a=0.9 b=0.5");
        fixture.lead.declare("b", ClusterRegistration::asCordoned);

        fixture.window(450);
        int decisions = fixture.lead.log.size();
        fixture.window(600);
        fixture.lead.sheet("front a=0.9 b=0.6");

        assertThat(fixture.lastStep()).endsWith("It stays, because no other cluster can take it now.");
        assertThat(fixture.lead.decision().pending()).isEmpty();
        assertThat(fixture.lead.log).hasSize(decisions);
        fixture.lead.declare("b", ClusterRegistration::asOpen);
        assertThat(fixture.route()).containsExactly("a", "b");
    }

    @Test
    void staysWithItsData() {
        List<JsonNode> manifests = new ArrayList<>(front().manifests());
        ObjectNode claim =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("name", "data").put("namespace", "shop");
        manifests.add(claim);
        fixture.publish(wish(front().withManifests(manifests)), 1, SHEET);

        fixture.window(450);

        assertThat(fixture.lead.states()).containsExactly("front@a:Serving");
        assertThat(fixture.lastStep()).endsWith("It stays, because its data is there, in its PVCs.");
        assertThat(fixture.lead.decision().pending()).isEmpty();
    }

    @Test
    void exclusiveComponentGoesThereAndBack() {
        fixture.lead.watch(4_000, "a", "b", "c");
        fixture.publish(wish(front()).exclusive(), 1, SHEET);

        for (int window = 0; window < 3; window++) {
            fixture.window(450);
            fixture.lead.settle();
        }

        assertThat(fixture.route()).containsExactly("a", "b", "a");
        assertThat(fixture.lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void jointChoiceKeepsRequiredDistancesAndAvoidsTheSlowCluster() {
        connected(Map.of("b", "80 ms", "c", "5 ms"));

        fixture.window(450);
        fixture.lead.settle();
        fixture.window(120);
        fixture.lead.settle();

        assertThat(fixture.route()).containsExactly("a", "c");
        assertThat(fixture.lead.states()).containsExactly("back@a:Serving", "front@c:Serving");
    }

    @Test
    void jointChoiceGoesThereAndBack() {
        connected(Map.of("b", "5 ms", "c", "5 ms"));

        for (int window = 0; window < 3; window++) {
            fixture.window(450);
            fixture.lead.settle();
        }

        assertThat(fixture.route()).containsExactly("a", "b", "a");
    }

    @Test
    void jointChoiceStaysWhenEveryOtherClusterIsTooFar() {
        connected(Map.of("b", "80 ms", "c", "80 ms"));

        fixture.window(450);

        assertThat(fixture.lead.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(fixture.lastStep()).endsWith("It stays, because no other cluster can take it now.");
        assertThat(fixture.lead.decision().pending()).isEmpty();
    }

    /**
     * Publishes the component front, which must be within 20 ms of the component back. The component back can run only
     * in cluster a.
     */
    private void connected(Map<String, String> fromA) {
        fixture.lead.declare("a", open -> open.withConnectivity(TestRecords.connectivity(null, null, null, fromA)));
        ComponentSpec plain = Bookinfo.component("front", Tier.edge, "back");
        Dependency dependency = plain.connectivity().get(0);
        Dependency limited = new Dependency(
                dependency.target(),
                dependency.service(),
                dependency.port(),
                new Dependency.Limit(20, "20 ms", false),
                null);
        ComponentSpec front = ComponentSpec.builder("front", 1, plain.request())
                .tiers(plain.tiers())
                .affinity(plain.affinity())
                .connectivity(List.of(limited))
                .manifests(plain.manifests())
                .build();
        SpecBuilder both = wish(front.withServiceLevel(ServiceLevelFixture.LEVEL))
                .component(Bookinfo.component("back", Tier.edge));
        fixture.publish(both, 1, SHEET, "back a=0.9");
    }
}
