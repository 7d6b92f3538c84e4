package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.NodeReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the price of a pool reaches the score sheets of the components that pay it. */
class NodePoolScoringTest {
    private static final String COST = "algorithm: Proportional, weights: {cost: 1}";

    private final SignalFixture signals = new SignalFixture();

    @BeforeEach
    void twoClustersWithAGpuNode() {
        for (String cluster : List.of("a1", "b1")) {
            signals.cluster(cluster, "");
            signals.node(
                    cluster,
                    NodeReport.builder("gpu")
                            .allocatable(new Resources(4_000, 16L << 30, 0, 100))
                            .requested(Resources.ZERO)
                            .labels(Map.of(NodeLabels.INSTANCE_TYPE, "g5"))
                            .gpus(1)
                            .build());
            signals.write("{cluster: %s, metric: cost.node, source: bill, value: 0.2 EUR/h}".formatted(cluster));
            gpuPrice(cluster, "4");
        }
        signals.tick();
    }

    private void gpuPrice(String cluster, String euros) {
        signals.write("{cluster: %s, nodes: {%s: g5}, metric: cost.node, source: bill, value: %s EUR/h}"
                .formatted(cluster, NodeLabels.INSTANCE_TYPE, euros));
    }

    private void runInA1ThenMakeTheGpuOfB1Cheap() {
        signals.place("a1", 10);
        signals.pass(Duration.ofMinutes(1));
        assertThat(signals.everOffered()).isEmpty();
        gpuPrice("b1", "2");
        signals.pass(Duration.ofMinutes(10));
    }

    @Test
    void podWithAGpuIsOfferedTheCheaperGpu() {
        signals.wish(COST, "placement: {clusterAffinity: {clusterNames: [a1, b1]}}", "limits: {nvidia.com/gpu: 1}, ");
        runInA1ThenMakeTheGpuOfB1Cheap();
        assertThat(signals.offered()).containsExactly("b1");
        assertThat(signals.term("b1").raw()).isEqualTo(2);
    }

    @Test
    void ordinaryPodStays() {
        signals.wish(COST);
        runInA1ThenMakeTheGpuOfB1Cheap();
        assertThat(signals.everOffered()).isEmpty();
        assertThat(signals.term("b1").raw()).isEqualTo(0.05);
    }
}
