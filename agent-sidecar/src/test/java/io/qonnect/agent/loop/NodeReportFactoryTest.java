package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.demand.nodes.NodeReportFactory;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeReportFactoryTest {
    private static final Instant NOW = Instant.EPOCH;

    @Test
    void readsMetricsFromLabels() {
        NodeReport report = report(Map.of("swarmchestrate.tu-berlin.de/energy", "0.0024", "other/price", "3"));

        assertThat(report.readings())
                .containsExactly(Map.entry(Metric.POWER.id(), new NodeReading("0.0024", "kWh/h", NOW, "label")));
    }

    @Test
    void keepsLabelsThatPlacementCanUse() {
        NodeReport report = report(Map.of("topology.kubernetes.io/region", "eu", "example.com/team", "a"));

        assertThat(report.labels()).containsOnlyKeys("topology.kubernetes.io/region");
    }

    private static NodeReport report(Map<String, String> labels) {
        NodeView node = new NodeView("a", true, true, Resources.ZERO, labels, 0, List.of(), Map.of());
        return NodeReportFactory.of(node, Map.of(), OptionalDouble.empty(), NOW);
    }

    @Test
    void reportsSpotLabelsAndABoundedNumberOfOthers() {
        Map<String, String> labels = new TreeMap<>(Map.of("karpenter.sh/capacity-type", "spot", "team", "a"));
        IntStream.range(0, 200).forEach(i -> labels.put("feature.node.kubernetes.io/cpu-" + i, "true"));

        NodeReport report = report(labels);

        assertThat(report.labels()).containsOnlyKeys("karpenter.sh/capacity-type");
        assertThat(report.otherLabels()).hasSize(NodeReport.MAX_OTHER_LABELS).containsEntry("team", "a");
    }
}
