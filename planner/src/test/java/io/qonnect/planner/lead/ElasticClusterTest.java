package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Algorithm;
import io.qonnect.kb.cluster.NodeLimits;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.Candidate;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Cluster a has no node, and adds some for waiting pods; b has one node. */
class ElasticClusterTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void addEmptyElasticCluster() {
        stage.cluster("a");
        stage.cluster("b");
        stage.removeNode("a");
        stage.declare("a", a -> a.with(new NodeLimits("2", "8Gi", "1", "4Gi")));
    }

    @Test
    void choosesClusterThatMustAddNode() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.decision().choices().get(0).why())
                .contains("No node of a has room for it now: a node has to be added there.");

        stage.failNode("a"); // the new node joins, but is not ready yet
        stage.pass(stage.lostAfter().multipliedBy(2));
        assertThat(stage.states()).as("while the node joins").containsExactly("front@a:Preparing");
        stage.node("a", LeadFixture.NODE, Resources.ZERO);
        stage.says("front", "a", CopyCondition.Available);
        stage.pass(stage.drainGrace());
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void prefersClusterWithCapacityAmongEqualOnes() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.5 b=0.5");
        assertThat(stage.states()).containsExactly("front@b:Preparing");
        assertThat(stage.decision().choices().get(0).why())
                .contains("Passed over: a would have to add a node, and b is as good and has room now");
    }

    /** The node of the other cluster is full, so that the remaining applications wait. */
    @Test
    void limitsBurstToMaximumSize() {
        List<AppKey> keys = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            AppKey key = AppKey.parse("app-" + i);
            keys.add(key);
            stage.give(new Input.WishRead(0, ShopWishes.one(500).wish(key, 1)));
            ComponentScores scores = new ComponentScores(
                    "front", List.of(new Candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
            stage.give(new Input.SheetRead(new ScoreSheet(key, 1, 1, Algorithm.Borda, false, List.of(scores))));
        }
        stage.drain();
        assertThat(stage.log.stream()
                        .filter(d -> keys.contains(d.application()))
                        .flatMap(d -> d.copies().stream()))
                .hasSize(4);

        stage.declare("a", a -> a.with(new NodeLimits("3", "8Gi", "1", "4Gi")));
        assertThat(stage.log.stream()
                        .filter(d -> keys.contains(d.application()))
                        .flatMap(d -> d.copies().stream()))
                .as("once it may grow further")
                .hasSize(6);
    }

    @Test
    void movesWhenNodeIsNeverAdded() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.pass(stage.progressDeadline().multipliedBy(3));
        assertThat(stage.states()).anyMatch(s -> s.startsWith("front@b"));
        assertThat(stage.decision().failures().get("front")).containsOnlyKeys("a");
    }
}
