package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests placement on an elastic cluster. Cluster a has no node but adds nodes for waiting pods; cluster b has one node.
 */
class ElasticClusterTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void addEmptyElasticCluster() {
        lead.cluster("a");
        lead.cluster("b");
        lead.removeNode("a");
        lead.declare("a", a -> a.with(new NodeAutoscalingLimits("2", "8Gi", "1", "4Gi")));
    }

    @Test
    void choosesClusterThatMustAddNode() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        assertThat(lead.states()).containsExactly("front@a:Preparing");
        assertThat(lead.decision().choices().get(0).why())
                .contains("No node of a has room for it now: a node has to be added there.");

        lead.failNode("a"); // the new node joins, but is not ready yet
        lead.pass(lead.lostAfter().multipliedBy(2));
        assertThat(lead.states()).as("while the node joins").containsExactly("front@a:Preparing");
        lead.node("a", LeadFixture.NODE, Resources.ZERO);
        lead.says("front", "a", CopyCondition.Available);
        lead.pass(lead.drainGrace());
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void prefersClusterWithCapacityAmongEqualOnes() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.5 b=0.5");
        assertThat(lead.states()).containsExactly("front@b:Preparing");
        assertThat(lead.decision().choices().get(0).why())
                .contains("Passed over: a would have to add a node, and b is as good and has room now");
    }

    /**
     * Six applications can run only in the elastic cluster. The lead must place as many as the cluster's maximum size
     * allows, and the rest once that maximum is raised.
     */
    @Test
    void limitsBurstToMaximumSize() {
        List<AppKey> keys = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            AppKey key = AppKey.parse("app-" + i);
            keys.add(key);
            lead.give(new LeadInput.WishRead(0, ShopWishes.one(500).wish(key, 1)));
            ComponentScores scores = ComponentScores.withoutOffers(
                    "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
            lead.give(new LeadInput.SheetRead(
                    TestRecords.sheet(key, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        }
        lead.drain();
        assertThat(lead.log.stream().filter(d -> keys.contains(d.application())).flatMap(d -> d.copies().stream()))
                .hasSize(4);

        lead.declare("a", a -> a.with(new NodeAutoscalingLimits("3", "8Gi", "1", "4Gi")));
        assertThat(lead.log.stream().filter(d -> keys.contains(d.application())).flatMap(d -> d.copies().stream()))
                .as("once it may grow further")
                .hasSize(6);
    }

    @Test
    void movesWhenNodeIsNeverAdded() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.pass(lead.progressDeadline().multipliedBy(3));
        assertThat(lead.states()).anyMatch(s -> s.startsWith("front@b"));
        assertThat(lead.decision().failures().get("front")).containsOnlyKeys("a");
    }
}
