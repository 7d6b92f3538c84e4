package io.qonnect.agent.loop;

import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.demand.nodes.NodeReportFactory;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.report.NodeReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reports changes of the cluster's nodes, merging the changes of a short time into one report. Used only in the event
 * loop's thread.
 */
final class NodeReporter {
    private static final long BATCH_MILLIS = 250;
    private static final Duration LATENCY_REPORT_INTERVAL = Duration.ofMinutes(1);

    private final ObservedCluster observed;
    private final AgentTaskExecutor taskExecutor;
    private final ReportSink reports;
    private final Clock clock;
    private final Map<String, NodeView> nodes = new TreeMap<>();
    private final Map<String, NodeReport> reported = new TreeMap<>();
    private final Set<String> changed = new HashSet<>();

    /** Nodes whose next report is sent even if nothing has changed. */
    private final Set<String> forced = new HashSet<>();

    private boolean listed;

    /** Last measured latency in milliseconds; empty = unknown. */
    private OptionalDouble latency = OptionalDouble.empty();

    private Instant latencyReportedAt = Instant.MIN;

    NodeReporter(ObservedCluster observed, AgentTaskExecutor taskExecutor, ReportSink reports, Clock clock) {
        this.observed = observed;
        this.taskExecutor = taskExecutor;
        this.reports = reports;
        this.clock = clock;
    }

    /**
     * Reports every node, once all pods have been listed and the free resources are known. These reports must precede
     * the first heartbeat: on that heartbeat, consumers of the report topic forget every node that this agent process
     * has not reported.
     */
    void onListed() {
        listed = true;
        nodes.values().forEach(node -> report(node, false));
    }

    int count() {
        return nodes.size();
    }

    void onSeen(NodeView node) {
        nodes.put(node.name(), node);
        onChanged(node.name());
    }

    void onGone(String name) {
        if (nodes.remove(name) != null) {
            reported.remove(name);
            if (listed) {
                reports.node(NodeReportFactory.gone(name));
            }
        }
    }

    /**
     * Schedules a report of a node after the node or one of its pods has changed. Changes within 250 ms share one
     * report.
     */
    void onChanged(String name) {
        if (listed && !name.isEmpty() && changed.add(name)) {
            taskExecutor.later(BATCH_MILLIS, () -> {
                changed.remove(name);
                NodeView node = nodes.get(name);
                if (node != null) {
                    report(node, forced.remove(name));
                }
            });
        }
    }

    /**
     * Forces a node report after a component's pods were scheduled. QONNECT's lead process reserves capacity for these
     * pods until such a report arrives. The nodes with pending changes are reported, or any one node if there are none.
     */
    void onPodsScheduled() {
        List<String> waiting = changed.stream().filter(nodes::containsKey).toList();
        force(waiting.isEmpty() ? nodes.keySet().stream().limit(1).toList() : waiting);
    }

    private void force(Collection<String> names) {
        forced.addAll(names);
        names.forEach(this::onChanged);
    }

    /**
     * Records a latency measurement. An unchanged latency is reported again periodically, because readers treat a
     * measurement as valid for only a few minutes.
     */
    void onLatency(OptionalDouble millis) {
        Instant now = clock.instant();
        boolean isOld = millis.isPresent() && now.isAfter(latencyReportedAt.plus(LATENCY_REPORT_INTERVAL));
        if (!millis.equals(latency) || isOld) {
            latency = millis;
            latencyReportedAt = now;
            force(nodes.keySet());
        }
    }

    private void report(NodeView node, boolean always) {
        NodeReport report = NodeReportFactory.of(node, observed.requestedOn(node.name()), latency, clock.instant());
        NodeReport last = reported.get(node.name());
        if (always || last == null || !isSameExceptTime(report, last)) {
            reported.put(node.name(), report);
            reports.node(report);
        }
    }

    private static boolean isSameExceptTime(NodeReport a, NodeReport b) {
        return a.withReadings(Map.of()).equals(b.withReadings(Map.of()));
    }
}
