package io.qonnect.testbed.simulation.cluster;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.prune.DroppedObjectPolicy;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.users.RenameVersionEditor;
import java.util.List;
import java.util.Set;

/**
 * Removes the objects that a component's newest command no longer lists. The agent's {@link DroppedObjectPolicy} decides
 * which of them stay, and is asked again whenever a roll-out ends or pods have ended. Applications whose versions rename
 * nothing lose dropped objects at once.
 */
final class SimDroppedObjectPruner {

    private final SimEnvironment world;
    private final ClusterContext cluster;
    private final SimWorkloads workloads;
    private final SimPods pods;

    SimDroppedObjectPruner(SimEnvironment world, ClusterContext cluster, SimWorkloads workloads, SimPods pods) {
        this.world = world;
        this.cluster = cluster;
        this.workloads = workloads;
        this.pods = pods;
    }

    /** Returns those of a command's dropped objects that are to be removed now, given the ids of all objects of its component. */
    List<ObjectRef> due(Command command, List<ObjectRef> dropped, Set<String> present) {
        ComponentKey key = command.component();
        AppKey app = key.application();
        if (dropped.isEmpty() || !cluster.users().renames(app)) {
            return dropped;
        }
        boolean available = workloads.condition(command) == CopyCondition.Available;
        boolean hasClaims = present.stream().anyMatch(ObjectIds::isClaim);
        Set<String> staying = DroppedObjectPolicy.staying(
                        dropped.stream()
                                .map(ref -> new DroppedObjectPolicy.Dropped(
                                        ref.id(), pods.usedBy(app, ref.id()), List.of()))
                                .toList(),
                        new DroppedObjectPolicy.Facts(available, false, hasClaims, pods.users(app)))
                .keySet();
        if (!staying.isEmpty() && RenameVersionEditor.isStuck(command)) {
            world.count("dropped object kept in a stuck roll-out");
        }
        List<ObjectRef> due =
                dropped.stream().filter(ref -> !staying.contains(ref.id())).toList();
        due.forEach(ref -> cluster.observer().pruning(cluster.name(), command, ref.id()));
        return due;
    }
}
