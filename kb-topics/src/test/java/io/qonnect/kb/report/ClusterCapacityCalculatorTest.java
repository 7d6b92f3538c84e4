package io.qonnect.kb.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCapacityCalculatorTest {
    private static final Resources NODE = new Resources(8_000, 8L << 30, 4L << 30, 110);

    private static Resources largest(Resources... requested) {
        List<NodeReport> nodes = List.of(requested).stream()
                .map(r -> NodeReport.builder("n").allocatable(NODE).requested(r).build())
                .toList();
        return ClusterCapacityCalculator.of(nodes, null).largestNodeFree();
    }

    @Test
    void aNodeWithoutPodsLeftDoesNotHideOneThatHasRoom() {
        assertThat(largest(new Resources(2_000, 1L << 30, 0, 110), new Resources(5_000, 2L << 30, 0, 30)))
                .isEqualTo(new Resources(6_000, 7L << 30, 4L << 30, 80));
    }

    @Test
    void whatAllNodesLackIsLackingOnTheLargest() {
        assertThat(largest(new Resources(8_300, 0, 0, 0), new Resources(8_200, 0, 0, 0)))
                .isEqualTo(new Resources(-200, 8L << 30, 4L << 30, 110));
    }
}
