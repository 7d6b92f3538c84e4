package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ClusterCapacityCalculator;
import io.qonnect.kb.report.NodeReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the nodes of one cluster in a dry run. A pod goes to the node with the most free CPU, as Kubernetes'
 * scheduler spreads pods. Reports do not show which node has which pod, so pods that ran before the dry run are removed
 * from the fullest nodes.
 */
final class SimulatedNodes {
    /** Maximum number of pods of one copy that are placed one by one. More pods are placed in groups. */
    private static final int MAX_PARTS = 64;

    private final Map<String, NodeReport> nodes = new TreeMap<>();
    private final Map<ComponentKey, Allocation> allocations = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();
    private final @Nullable ElasticCapacity maxCapacity;

    /**
     * The resources that the pods of one copy occupy.
     *
     * @param byNode null = the pods ran before the dry run, on unknown nodes
     */
    private record Allocation(Resources request, @Nullable Map<String, Resources> byNode) {}

    /**
     * Creates the model from the reported nodes.
     *
     * @param maxCapacity upper limit for all nodes together; null = the cluster does not scale
     */
    SimulatedNodes(Collection<NodeReport> reported, @Nullable ElasticCapacity maxCapacity) {
        reported.forEach(node -> nodes.put(node.name(), node));
        this.maxCapacity = maxCapacity;
    }

    /** Registers a copy whose pods are already counted in the node reports. */
    void addExisting(ComponentKey component, Resources request) {
        allocations.put(component, new Allocation(request, null));
    }

    /** Schedules the pods of a copy, replacing their current assignment. Returns whether all pods fit. */
    boolean bind(ComponentKey component, Resources request) {
        Allocation before = allocations.get(component);
        if (before != null && before.request().equals(request)) {
            return true;
        }
        release(component);
        Map<String, NodeReport> untouched = new TreeMap<>(nodes);
        Set<String> changedBefore = Set.copyOf(changed);
        Map<String, Resources> byNode = new TreeMap<>();
        for (Resources pod : pods(request)) {
            NodeReport node = nodeFor(pod);
            if (node == null) {
                nodes.clear();
                nodes.putAll(untouched);
                changed.retainAll(changedBefore);
                return false;
            }
            add(node, pod);
            byNode.merge(node.name(), pod, Resources::plus);
        }
        allocations.put(component, new Allocation(request, byNode));
        return true;
    }

    void release(ComponentKey component) {
        Allocation gone = allocations.remove(component);
        if (gone == null) {
            return;
        }
        if (gone.byNode() != null) {
            gone.byNode().forEach((name, pods) -> add(Objects.requireNonNull(nodes.get(name)), pods.times(-1)));
            return;
        }
        for (Resources pod : pods(gone.request())) {
            nodes.values().stream()
                    .max(Comparator.comparing((NodeReport node) -> pod.fitsIn(node.requested()))
                            .thenComparingLong(node -> node.requested().cpuMillis()))
                    .ifPresent(node -> add(node, pod.minWith(node.requested()).times(-1)));
        }
    }

    void releaseAll() {
        List.copyOf(allocations.keySet()).forEach(this::release);
    }

    /** Splits a request into equal pods; the last pod gets the remainder. */
    private static List<Resources> pods(Resources request) {
        long count = Math.min(MAX_PARTS, request.pods());
        if (count == 0) {
            return List.of();
        }
        Resources pod = new Resources(
                request.cpuMillis() / count,
                request.memoryBytes() / count,
                request.storageBytes() / count,
                request.pods() / count);
        List<Resources> pods = new ArrayList<>(Collections.nCopies((int) count - 1, pod));
        pods.add(request.minus(pod.times(count - 1)));
        return pods;
    }

    private @Nullable NodeReport nodeFor(Resources pod) {
        return ClusterCapacityCalculator.usableNodes(all()).stream()
                .filter(node -> pod.fitsIn(free(node)))
                .max(Comparator.comparingLong(node -> free(node).cpuMillis()))
                .orElseGet(() -> addedFor(pod));
    }

    /**
     * Returns the node that an autoscaler would add for a pod; null = no node can be added. The new node has the size
     * of an existing node if that size is enough for the pod.
     */
    private @Nullable NodeReport addedFor(Resources pod) {
        Resources largest = capacity().added().largestNode();
        if (largest.equals(Resources.ZERO) || !pod.fitsIn(largest)) {
            return null;
        }
        Resources size = nodes.values().stream()
                .map(node -> node.allocatable().minWith(largest))
                .filter(pod::fitsIn)
                .findFirst()
                .orElse(largest);
        return NodeReport.builder("added/" + nodes.size())
                .allocatable(size)
                .requested(Resources.ZERO)
                .build();
    }

    private static Resources free(NodeReport node) {
        return node.allocatable().minus(node.requested()).maxWith(Resources.ZERO);
    }

    private void add(NodeReport node, Resources more) {
        nodes.put(node.name(), node.withRequested(node.requested().plus(more)));
        changed.add(node.name());
    }

    List<NodeReport> all() {
        return List.copyOf(nodes.values());
    }

    /** Returns the nodes that have changed since the last call. */
    List<NodeReport> takeChanged() {
        List<NodeReport> reports = changed.stream().map(nodes::get).toList();
        changed.clear();
        return reports;
    }

    Capacity capacity() {
        return ClusterCapacityCalculator.of(ClusterCapacityCalculator.usableNodes(all()), maxCapacity);
    }
}
