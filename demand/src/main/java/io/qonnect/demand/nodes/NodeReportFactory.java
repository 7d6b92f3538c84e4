package io.qonnect.demand.nodes;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.ResourceList;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.NodeAllocation;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Converts nodes to reports: selects the relevant labels, and reads from these labels the node's energy use, price and
 * bandwidth, such as {@code swarmchestrate.tu-berlin.de/price}.
 */
public final class NodeReportFactory {
    private static final String PAPER = "swarmchestrate.tu-berlin.de/";
    private static final List<String> PREFIXES =
            List.of("topology.kubernetes.io/", "kubernetes.io/", "node.kubernetes.io/", PAPER, "qonnect.io/");

    private NodeReportFactory() {}

    /**
     * Returns the report for a node.
     *
     * @param requested the requests of the node's pods, by their priority
     * @param latency latency of the whole cluster in milliseconds; empty = not measured
     */
    public static NodeReport of(
            NodeView node, Map<Integer, ResourceList> requested, OptionalDouble latency, Instant now) {
        Map<String, NodeReading> readings = readings(node.labels(), now);
        latency.ifPresent(millis -> readings.put(
                Metric.LATENCY.id(),
                new NodeReading(String.format(Locale.ROOT, "%.3f", millis), Metric.LATENCY.unit(), now, "measured")));
        NodeAllocation allocation = new NodeAllocation(node.extended(), requested);
        return new NodeReport(
                node.name(),
                true,
                node.ready(),
                node.schedulable(),
                node.allocatable(),
                allocation.below(Long.MAX_VALUE).standard(),
                labels(node),
                readings,
                node.gpus(),
                node.taints(),
                otherLabels(node),
                allocation);
    }

    public static NodeReport gone(String name) {
        return NodeReport.builder(name)
                .present(false)
                .ready(false)
                .schedulable(false)
                .allocatable(Resources.ZERO)
                .requested(Resources.ZERO)
                .build();
    }

    private static Map<String, String> labels(NodeView node) {
        Map<String, String> kept = new TreeMap<>(node.labels());
        kept.keySet().removeIf(label -> !describesCluster(label));
        return kept;
    }

    /** Whether a label becomes a label of the cluster when all nodes have it. */
    private static boolean describesCluster(String label) {
        return PREFIXES.stream().anyMatch(label::startsWith) || NodeLabels.isPoolOrSpotLabel(label);
    }

    /** Returns the remaining labels. If there are too many, those of hardware features are left out first. */
    private static Map<String, String> otherLabels(NodeView node) {
        return node.labels().entrySet().stream()
                .filter(label -> !describesCluster(label.getKey()))
                .sorted(Comparator.comparing(label -> label.getKey().contains("feature.node.")))
                .limit(NodeReport.MAX_OTHER_LABELS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Map<String, NodeReading> readings(Map<String, String> labels, Instant now) {
        Map<String, NodeReading> readings = new TreeMap<>();
        read(labels, "energy", Metric.POWER, "kWh/h", now, readings);
        read(labels, "price", Metric.COST, "EUR/h", now, readings);
        read(labels, "bandwidth", Metric.BANDWIDTH, "bit/s", now, readings);
        return readings;
    }

    private static void read(
            Map<String, String> labels,
            String label,
            Metric metric,
            String unit,
            Instant now,
            Map<String, NodeReading> readings) {
        String value = labels.get(PAPER + label);
        if (value != null) {
            readings.put(metric.id(), new NodeReading(value, unit, now, "label"));
        }
    }
}
