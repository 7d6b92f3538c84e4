package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.BuiltInMetricParser;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes one value ({@link Fact}) per metric for a whole cluster. A value that the operator declared in the cluster's
 * registration takes precedence. Otherwise, the value is the mean over the usable nodes. If a node's value is invalid,
 * or only some nodes report a value, the result is Unknown and names the offending node.
 */
final class ClusterMetricAggregator {
    static final String MEASURED = "measured";
    private static final String LABEL = "label";

    private final @Nullable ClusterRegistration registration;
    private final List<NodeReport> nodes;
    private final Capacity capacity;
    private final boolean stale;
    private final Set<String> unreportedMetrics = new TreeSet<>();

    /**
     * Creates an aggregator over the usable nodes of a cluster.
     *
     * @param stale whether the nodes' measurements are too old, so that values computed from them are marked as Stale
     */
    ClusterMetricAggregator(
            @Nullable ClusterRegistration registration, List<NodeReport> nodes, Capacity capacity, boolean stale) {
        this.registration = registration;
        this.nodes = nodes;
        this.capacity = capacity;
        this.stale = stale;
    }

    /** Returns the cluster's values by metric id. A metric without any value is absent. */
    Map<String, Fact> facts() {
        Map<String, Fact> facts = new TreeMap<>();
        if (registration != null) {
            registration.facts().forEach((metric, text) -> {
                if (Metric.isId(metric)) {
                    facts.put(metric, FactConverter.declared(metric, text));
                }
            });
        }
        for (Metric metric : Metric.values()) {
            if (metric.isNodeMetric()) {
                facts.computeIfAbsent(metric.id(), id -> fact(metric));
            }
        }
        return facts;
    }

    /** Metrics for which at least one node reports no value. Filled by {@link #facts()}. */
    Set<String> unreportedMetrics() {
        return unreportedMetrics;
    }

    private @Nullable Fact fact(Metric metric) {
        return switch (metric) {
            case CPU -> mean(metric, capacity.allocatable().cpuMillis());
            case MEMORY -> mean(metric, capacity.allocatable().memoryBytes());
            case STORAGE -> mean(metric, capacity.allocatable().storageBytes());
            case LATENCY -> latency(newest(metric));
            default -> read(metric, nodes);
        };
    }

    private @Nullable Fact latency(List<NodeReport> nodeReports) {
        if (nodeReports.isEmpty() && !nodes.isEmpty()) {
            // A starting agent reports its nodes before it has measured the latency. Marking the metric as unreported
            // keeps its last known value in use for a while.
            unreportedMetrics.add(Metric.LATENCY.id());
        }
        return read(Metric.LATENCY, nodeReports);
    }

    /**
     * Returns the node report with the newest measurement of a cluster-wide metric, such as latency, or an empty list
     * if no node has the metric. The agent repeats such a value in every node report, so older reports may hold an
     * outdated value.
     */
    private List<NodeReport> newest(Metric metric) {
        return nodes.stream()
                .filter(node -> node.readings().containsKey(metric.id()))
                .max(Comparator.comparing(node ->
                        Objects.requireNonNull(node.readings().get(metric.id())).observedAt()))
                .stream()
                .toList();
    }

    private @Nullable Fact mean(Metric metric, long sum) {
        return capacity.nodes() == 0
                ? null
                : Fact.builder(
                                mean(BigDecimal.valueOf(sum), capacity.nodes()),
                                metric.unit(),
                                FactState.Fresh,
                                MEASURED)
                        .build();
    }

    /**
     * Returns the mean, rounded only once at the end. Clusters of identical nodes thus get identical values, however
     * many nodes they have.
     */
    private static double mean(BigDecimal sum, int count) {
        return sum.divide(BigDecimal.valueOf(count), MathContext.DECIMAL128).doubleValue();
    }

    private @Nullable Fact read(Metric metric, List<NodeReport> nodeReports) {
        BigDecimal sum = BigDecimal.ZERO;
        int reportingNodes = 0;
        String silentNode = "";
        boolean measured = false;
        Instant oldest = null;
        for (NodeReport node : nodeReports) {
            NodeReading reading = node.readings().get(metric.id());
            if (reading == null) {
                silentNode = node.name();
                continue;
            }
            String problem = problem(metric, reading);
            if (!problem.isEmpty()) {
                return Fact.unknown(
                        metric.unit(), source(reading), metric.id() + " of node " + node.name() + " " + problem);
            }
            sum = sum.add(BigDecimal.valueOf(
                    BuiltInMetricParser.reading(metric, reading).value().orElseThrow()));
            reportingNodes++;
            measured |= source(reading).equals(MEASURED);
            oldest = older(oldest, reading.observedAt());
        }
        if (reportingNodes < nodeReports.size()) {
            unreportedMetrics.add(metric.id());
        }
        if (reportingNodes == 0) {
            return null;
        }
        String source = measured ? MEASURED : LABEL;
        if (reportingNodes < nodeReports.size()) {
            return Fact.unknown(metric.unit(), source, "node " + silentNode + " does not say its " + metric.id());
        }
        FactState state = measured && stale ? FactState.Stale : FactState.Fresh;
        String problem = state == FactState.Stale ? "no new reading for too long" : null;
        return Fact.builder(mean(sum, reportingNodes), metric.unit(), state, source)
                .observedAt(oldest)
                .problem(problem)
                .build();
    }

    /** Returns why the value that a node reports for a metric is invalid, or an empty string if it is valid. */
    private static String problem(Metric metric, NodeReading reading) {
        return reading.value().isEmpty() || reading.unit().isEmpty()
                ? "has no value or no unit"
                : BuiltInMetricParser.reading(metric, reading).problem();
    }

    private static String source(NodeReading reading) {
        return MEASURED.equals(reading.source()) ? MEASURED : LABEL;
    }

    private static @Nullable Instant older(@Nullable Instant a, @Nullable Instant b) {
        if (a == null || b == null) {
            return a == null ? b : a;
        }
        return a.isBefore(b) ? a : b;
    }
}
