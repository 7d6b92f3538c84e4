package io.qonnect.planner.capacity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.demand.nodes.PodGroup;
import io.qonnect.kb.cluster.ClusterClasses.Priority;
import io.qonnect.kb.cluster.DeclaredPool;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.ResourceList;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.NodeAllocation;
import io.qonnect.kb.report.NodeReport;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The room on one node, or on nodes that an autoscaler may add.
 *
 * @param free negative where pods are about to be preempted
 * @param pods the pods and reservations on the node
 */
record NodeRoom(NodeReport node, Origin origin, ResourceList free, NodeAllocation pods) {
    private static final NodeAllocation EMPTY = new NodeAllocation(Map.of(), Map.of());

    /** The kubelet's default for {@code maxPods}. */
    private static final String USUAL_PODS = "110";

    enum Origin {
        Reported,
        DeclaredPool,
        /** All nodes that {@code max-cpu} and {@code max-memory} allow, as one. {@code node} has the size of the largest. */
        Elastic
    }

    static NodeRoom of(NodeReport node) {
        return of(node, Origin.Reported);
    }

    private static NodeRoom of(NodeReport node, Origin origin) {
        NodeAllocation pods = Objects.requireNonNullElse(node.allocation(), EMPTY);
        ResourceList requested =
                new ResourceList(node.requested(), pods.below(Long.MAX_VALUE).extended());
        return new NodeRoom(node, origin, new ResourceList(node.allocatable(), pods.extended()).minus(requested), pods);
    }

    /** Returns the nodes that a pool may still add to those that it has. */
    static List<NodeRoom> toAdd(DeclaredPool pool, List<NodeReport> present) {
        ObjectNode amounts = Json.mapper()
                .createObjectNode()
                .put("pods", USUAL_PODS)
                .put("ephemeral-storage", PodRequestCalculator.MAX_AMOUNT);
        pool.size().forEach(amounts::put);
        ResourceList size = PodRequestCalculator.allAmounts(amounts);
        NodeReport next = NodeReport.builder("")
                .schedulable(pool.taints().isEmpty())
                .taints(pool.taints())
                .labels(pool.labels())
                .allocatable(size.standard())
                .requested(Resources.ZERO)
                .allocation(new NodeAllocation(size.extended(), Map.of()))
                .build();
        long members = present.stream()
                .filter(node ->
                        node.takesSomePods() && Set.copyOf(node.taints()).equals(Set.copyOf(pool.taints())))
                .filter(node -> pool.labels().entrySet().stream()
                        .allMatch(label -> label.getValue().equals(node.label(label.getKey()))))
                .filter(node -> node.allocation() == null
                        || node.allocation()
                                .extended()
                                .keySet()
                                .containsAll(size.extended().keySet()))
                .count();
        return Collections.nCopies((int) Math.max(0, pool.maxNodes() - members), of(next, Origin.DeclaredPool));
    }

    static NodeRoom toAdd(ElasticCapacity growth) {
        NodeReport largest = NodeReport.builder("")
                .allocatable(growth.largestNode())
                .requested(Resources.ZERO)
                .build();
        return new NodeRoom(largest, Origin.Elastic, ResourceList.of(growth.sum()), EMPTY);
    }

    boolean exists() {
        return origin == Origin.Reported;
    }

    /** Returns why the pods may not use the node, whatever room it has, as words that follow "2 nodes"; empty = they may. */
    Optional<String> obstacleTo(PodGroup group) {
        if (!node.takesSomePods()) {
            return Optional.of(node.ready() ? "cordoned" : "not ready");
        }

        for (NodeTaint taint : node.taints()) {
            if (!group.needs().tolerates(taint)) {
                return Optional.of("with the taint " + taint.key());
            }
        }
        return group.needs().mismatch(node, this::mayHaveLabel).map(key -> "not matching " + key);
    }

    private boolean mayHaveLabel(String key) {
        return origin == Origin.DeclaredPool
                ? DeclaredPool.IMPLICIT_LABELS.contains(key)
                : node.allocation() == null || node.otherLabels().size() >= NodeReport.MAX_OTHER_LABELS;
    }

    /** Whether the node has the labels and devices that the pods ask for, even if it is full, tainted or not ready. */
    boolean suits(PodGroup group) {
        return group.needs().mismatch(node, this::mayHaveLabel).isEmpty()
                && counted(group.request())
                                .countIn(new ResourceList(group.request().standard(), pods.extended()))
                        > 0;
    }

    /** Returns the part of a request that can be checked. Without an allocation in the report, extended resources are unknown. */
    ResourceList counted(ResourceList request) {
        return node.allocation() == null && !request.extended().isEmpty()
                ? ResourceList.of(request.standard())
                : request;
    }

    /** Returns what is free, with the requests of the pods that would be preempted. */
    ResourceList roomFor(Priority priority) {
        return priority.preempts() ? free.plus(pods.below(priority.value())) : free;
    }

    /** Returns how many pods with a request fit. */
    int slots(ResourceList request, Priority priority) {
        return origin == Origin.Elastic && !request.standard().fitsIn(node.allocatable())
                ? 0
                : counted(request).countIn(roomFor(priority));
    }

    /** Rates the node for one more pod as the scheduler's default plugins do: the emptier and the more balanced, the higher. */
    double score(Resources request) {
        double cpu = (free.standard().cpuMillis() - request.cpuMillis())
                / Math.max(1.0, (double) node.allocatable().cpuMillis());
        double memory = (free.standard().memoryBytes() - request.memoryBytes())
                / Math.max(1.0, (double) node.allocatable().memoryBytes());
        return Math.min(cpu, memory);
    }

    /** Returns how many pods of a workload may be among those on the node. */
    int mayHave(PodGroup group) {
        return exists() && obstacleTo(group).isEmpty()
                ? counted(group.request()).countIn(new ResourceList(node.allocatable(), pods.extended()).minus(free))
                : 0;
    }

    NodeRoom plus(ResourceList request) {
        return new NodeRoom(node, origin, free.plus(counted(request)), pods);
    }

    NodeRoom minus(ResourceList request, int priority) {
        return new NodeRoom(node, origin, free.minus(counted(request)), pods.plus(priority, counted(request)));
    }

    /** Whether some pod may fit now that did not fit on an earlier state of the node. */
    boolean offersMoreThan(NodeRoom before) {
        return !node.withRequested(before.node.requested())
                        .withReadings(before.node.readings())
                        .withAllocation(before.node.allocation())
                        .equals(before.node)
                || (node.allocation() == null) != (before.node.allocation() == null)
                || exceeds(free, before.free)
                || before.pods.byPriority().entrySet().stream()
                        .anyMatch(old -> exceeds(
                                old.getValue(), pods.byPriority().getOrDefault(old.getKey(), ResourceList.ZERO)));
    }

    private static boolean exceeds(ResourceList amount, ResourceList other) {
        return amount.minus(other).countIn(ResourceList.ZERO) == 0;
    }
}
