package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The single node of a member cluster: its resources, its readiness, and its power, cost and bandwidth metrics. */
public final class SimNode {
    private static final String NAME = "n";
    private static final List<Metric> MEASURED = List.of(Metric.POWER, Metric.COST, Metric.BANDWIDTH);

    private final Resources allocatable;
    private final Map<Metric, Double> readings = new EnumMap<>(Metric.class);
    private boolean ready = true;
    private Map<String, String> labels = Map.of();

    /**
     * Creates a ready node.
     *
     * @param template profile with the initial readings
     * @param allocatable resources available to pods
     */
    public SimNode(ClusterProfile template, Resources allocatable) {
        this.allocatable = allocatable;
        for (Metric metric : MEASURED) {
            Fact fact = template.fact(metric);
            Double value = fact.value();
            readings.put(metric, value == null ? 0.0 : value);
        }
    }

    public void ready(boolean now) {
        ready = now;
    }

    void label(Map<String, String> now) {
        labels = now;
    }

    boolean isReady() {
        return ready;
    }

    /** Changes power, price and bandwidth to between half and twice their present values. */
    void drift(SplittableRandom random) {
        readings.replaceAll((metric, value) -> value * (0.5 + 1.5 * random.nextDouble()));
    }

    Resources allocatable() {
        return allocatable;
    }

    public double reading(Metric metric) {
        return readings.getOrDefault(metric, 0.0);
    }

    /**
     * Returns the node report.
     *
     * @param requested requests of the pods that are bound to the node
     */
    public NodeReport report(Resources requested, Instant at) {
        Map<String, NodeReading> reportedValues = new TreeMap<>();
        readings.forEach((metric, value) -> reportedValues.put(
                metric.id(), new NodeReading(Double.toString(value), metric.unit(), at, "measured")));
        return NodeReport.builder(NAME)
                .ready(ready)
                .allocatable(allocatable)
                .requested(requested)
                .labels(labels)
                .readings(reportedValues)
                .build();
    }

    static String key() {
        return Report.NODE_KEY + NAME;
    }
}
