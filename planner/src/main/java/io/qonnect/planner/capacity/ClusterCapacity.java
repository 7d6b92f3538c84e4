package io.qonnect.planner.capacity;

import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.DepartedNodeDetector;
import io.qonnect.kb.report.NodeReport;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last reported nodes of one cluster, and its open reservations. */
final class ClusterCapacity {
    private final Map<String, ReportedNode> nodes = new TreeMap<>();
    private final DepartedNodeDetector departed = new DepartedNodeDetector();
    private final OpenReservations reservations = new OpenReservations();

    /** Copies whose pods are scheduled, as last reported. */
    private final Set<ComponentKey> bound = new HashSet<>();

    /** Maximum capacity of all nodes together; null = the cluster does not add nodes. */
    private @Nullable ElasticCapacity maxCapacity;

    private record ReportedNode(String incarnation, NodeReport node) {}

    void onNode(String incarnation, long sequence, NodeReport report) {
        if (report.present()) {
            nodes.put(report.name(), new ReportedNode(incarnation, report));
        } else {
            nodes.remove(report.name());
        }
        reservations.onNode(incarnation, sequence);
    }

    OpenReservations reservations() {
        return reservations;
    }

    /** Sets the maximum capacity of all nodes; null = the cluster does not add nodes. */
    void setMaxCapacity(@Nullable ElasticCapacity limit) {
        maxCapacity = limit;
    }

    void onComponent(String incarnation, long sequence, ComponentReport report) {
        if (report.podsScheduled() && report.wantedReplicas() > 0 && report.condition() != CopyCondition.Gone) {
            bound.add(report.component());
        } else {
            bound.remove(report.component());
        }
        reservations.onComponent(incarnation, sequence, report);
    }

    /**
     * Whether the cluster has nodes but none is ready. An elastic cluster is down only if managed pods are scheduled
     * there; otherwise its nodes may just be joining or leaving.
     */
    boolean isDown() {
        return !nodes.isEmpty()
                && nodes.values().stream().noneMatch(n -> n.node().ready())
                && (maxCapacity == null || !bound.isEmpty());
    }

    /**
     * Counts a heartbeat, and removes the nodes that left the cluster while its agent was down. Returns whether a
     * reservation ended.
     *
     * @param incarnation id of the agent process, which changes with every restart
     */
    boolean heartbeat(String incarnation) {
        nodes.keySet().removeAll(departed.onHeartbeat(incarnation, nodes, ReportedNode::incarnation));
        return reservations.heartbeat();
    }

    int readyNodes() {
        return (int) nodes.values().stream()
                .filter(n -> n.node().ready() && n.node().schedulable())
                .count();
    }

    FreeCapacity free() {
        return free(reservations.sum());
    }

    /** Returns the free capacity, plus what is set aside for the given component's own upcoming start. */
    FreeCapacity freeFor(ComponentKey component) {
        return free(reservations.sumFor(component));
    }

    private FreeCapacity free(Resources reserved) {
        Resources sum = Resources.ZERO;
        Resources largest = Resources.ZERO;
        Resources allocatable = Resources.ZERO;
        int ready = 0;
        for (ReportedNode reported : nodes.values()) {
            NodeReport node = reported.node;
            if (!node.ready() || !node.schedulable()) {
                continue;
            }
            Resources free = node.allocatable().minus(node.requested());
            sum = sum.plus(free);
            allocatable = allocatable.plus(node.allocatable());
            // the maximum is taken per resource and may combine different nodes; if a pod then fits on no node, its
            // component is moved after the progress deadline
            largest = ready == 0 ? free : largest.maxWith(free);
            ready++;
        }
        if (maxCapacity == null) {
            return ready == 0
                    ? FreeCapacity.NOTHING
                    : new FreeCapacity(sum, largest, ready, ElasticCapacity.NONE).minus(reserved);
        }
        return new FreeCapacity(sum, largest, ready, maxCapacity.minus(allocatable)).minus(reserved);
    }
}
