package io.qonnect.planner.capacity;

import io.qonnect.demand.nodes.PodGroup;
import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ClusterClasses.Priority;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.ResourceList;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.ElasticCapacityParser;
import io.qonnect.kb.report.ClusterCapacityCalculator;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.planner.capacity.Fit.Start;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The room on the present and future nodes of a cluster. This class alone says whether pods can start there, and how soon. Immutable. */
public final class FreeCapacity {
    public static final FreeCapacity NOTHING = new FreeCapacity(List.of(), ClusterClasses.UNKNOWN);

    private final List<NodeRoom> nodes;
    private final ClusterClasses classes;

    private FreeCapacity(List<NodeRoom> nodes, ClusterClasses classes) {
        this.nodes = nodes;
        this.classes = classes;
    }

    /** Returns the room on the reported nodes, and on those that the registration lets an autoscaler add. */
    public static FreeCapacity of(
            List<NodeReport> reported, @Nullable ClusterRegistration registration, ClusterClasses classes) {
        return ofRooms(reported.stream().map(NodeRoom::of).toList(), registration, classes);
    }

    static FreeCapacity ofRooms(
            List<NodeRoom> present, @Nullable ClusterRegistration registration, ClusterClasses classes) {
        List<NodeRoom> all = new ArrayList<>(present);
        if (registration != null && registration.addsNodes()) {
            List<NodeReport> reported = present.stream().map(NodeRoom::node).toList();
            registration.pools().values().forEach(pool -> all.addAll(NodeRoom.toAdd(pool, reported)));
            ElasticCapacityParser.declaredBy(registration)
                    .map(limit -> ClusterCapacityCalculator.of(ClusterCapacityCalculator.usableNodes(reported), limit)
                            .added())
                    .map(NodeRoom::toAdd)
                    .ifPresent(all::add);
        }
        return new FreeCapacity(all, classes);
    }

    public Fit fit(PodSet pods) {
        List<PodGroup> groups = admitted(pods);
        if (groups.size() == 1 && fitsNow(groups.get(0))) {
            return Fit.NOW;
        }
        PodPacker packer = new PodPacker(nodes);
        Optional<PodGroup> left = pack(packer, groups, true);
        if (left.isPresent()) {
            String shortage = ShortageExplainer.explain(packer.nodes(), left.get(), priority(left.get(), true));
            return new Fit(groups.size() > 1 && mayFitOtherwise(groups) ? Start.Unlikely : Start.No, false, shortage);
        }
        return new Fit(
                packer.start(),
                packer.start() != Start.Now
                        && pack(new PodPacker(nodes), groups, false).isPresent(),
                "");
    }

    /** Returns the nodes that the pods are expected to get; empty = some pod gets none. */
    public Optional<List<PodBinding>> bind(PodSet pods) {
        PodPacker packer = new PodPacker(nodes);
        return pack(packer, admitted(pods), true).isEmpty() ? Optional.of(packer.bindings()) : Optional.empty();
    }

    /** Returns the room that is left beside reserved pods. Those of a higher priority get their nodes first. */
    public FreeCapacity minus(PodSet reserved) {
        PodPacker packer = new PodPacker(nodes);
        admitted(reserved).stream()
                .sorted(Comparator.comparingInt(
                                (PodGroup group) -> priority(group, true).value())
                        .reversed())
                .forEach(group -> packer.reserve(group, priority(group, true)));
        return new FreeCapacity(packer.nodes(), classes);
    }

    /** Returns the room after running pods have ended. Reports do not name their nodes, so each leaves the first node that may have it. */
    public FreeCapacity plus(PodSet ended) {
        List<NodeRoom> next = new ArrayList<>(nodes);
        for (PodGroup group : admitted(ended)) {
            long left = group.count();
            for (int i = 0; i < next.size() && left > 0; i++) {
                long leaving = Math.min(left, next.get(i).mayHave(group));
                next.set(i, next.get(i).plus(group.request().times(leaving)));
                left -= leaving;
            }
        }
        return new FreeCapacity(next, classes);
    }

    /** Whether a provider manages the nodes, and may add some although nothing is declared. */
    public boolean mayGrowUndeclared() {
        return nodes.stream().allMatch(NodeRoom::exists)
                && nodes.stream()
                        .flatMap(room -> room.node().labels().keySet().stream())
                        .anyMatch(key -> key.equals(NodeLabels.PROVIDER) || NodeLabels.POOL_NAMES.contains(key));
    }

    /** Returns what is free on all nodes that take pods now. */
    public Resources sum() {
        return nodes.stream()
                .filter(room -> room.exists() && room.node().takesSomePods())
                .map(room -> room.free().standard())
                .reduce(Resources.ZERO, Resources::plus);
    }

    private List<PodGroup> admitted(PodSet pods) {
        return pods.groups().stream().map(group -> group.admittedBy(classes)).toList();
    }

    private Priority priority(PodGroup group, boolean mayPreempt) {
        Priority priority = classes.priority(group.priorityClass()).orElse(Priority.DEFAULT);
        return new Priority(priority.value(), mayPreempt && priority.preempts());
    }

    /** Answers the usual case, in which the first few nodes have room, without visiting all nodes. */
    private boolean fitsNow(PodGroup group) {
        long slots = 0;
        for (NodeRoom node : nodes) {
            if (node.exists() && node.obstacleTo(group).isEmpty()) {
                slots += node.slots(group.request(), priority(group, false));
                if (slots >= Math.max(1, group.count())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the first workload that does not fit. One without pods still needs nodes of its kind, since it may be scaled up. */
    private Optional<PodGroup> pack(PodPacker packer, List<PodGroup> groups, boolean mayPreempt) {
        for (PodGroup group : groups) {
            boolean fits = group.count() > 0
                    ? packer.place(group, priority(group, mayPreempt)) == 0
                    : !group.isSelective() || nodes.isEmpty() || nodes.stream().anyMatch(node -> node.suits(group));
            if (!fits) {
                return Optional.of(group);
            }
        }
        return Optional.empty();
    }

    /** Whether the workloads may fit in another order: each fits alone, and the nodes that they may use have room for the sum. */
    private boolean mayFitOtherwise(List<PodGroup> groups) {
        ResourceList lacking = new PodSet(groups).total();
        Priority highest = new Priority(
                groups.stream()
                        .map(group -> priority(group, true))
                        .filter(Priority::preempts)
                        .mapToInt(Priority::value)
                        .max()
                        .orElse(Integer.MIN_VALUE),
                true);
        for (NodeRoom node : nodes) {
            if (groups.stream().anyMatch(group -> node.obstacleTo(group).isEmpty())) {
                lacking = node.counted(lacking.minus(lacking.limitedTo(node.roomFor(highest))));
            }
        }
        return lacking.equals(ResourceList.ZERO)
                && groups.stream()
                        .allMatch(group ->
                                pack(new PodPacker(nodes), List.of(group), true).isEmpty());
    }
}
