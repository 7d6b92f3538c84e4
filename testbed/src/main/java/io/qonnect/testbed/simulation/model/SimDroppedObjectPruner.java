package io.qonnect.testbed.simulation.model;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.prune.DroppedObjectPolicy;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.SimulatedFederation;
import io.qonnect.testbed.simulation.invariants.PruningRules;
import java.util.List;
import java.util.Set;

/**
 * Removes the objects that a component's newest command no longer lists. The agent's {@link DroppedObjectPolicy} decides
 * which of them stay, and is asked again whenever a roll-out ends or pods have ended. Applications whose versions rename
 * nothing lose dropped objects at once.
 */
final class SimDroppedObjectPruner {

    private final SimulatedFederation world;
    private final SimMemberCluster cluster;

    SimDroppedObjectPruner(SimulatedFederation world, SimMemberCluster cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    /** Returns those of a command's dropped objects that are to be removed now. */
    List<ObjectRef> due(Command command, List<ObjectRef> dropped) {
        ComponentKey key = command.component();
        AppKey app = key.application();
        if (dropped.isEmpty() || !world.users.renames(app)) {
            return dropped;
        }
        boolean available = cluster.objects.condition(command) == CopyCondition.Available;
        boolean hasClaims = cluster.inventory.objectsOf(key).keySet().stream().anyMatch(ObjectIds::isClaim);
        Set<String> staying = DroppedObjectPolicy.staying(
                        dropped.stream()
                                .map(ref -> new DroppedObjectPolicy.Dropped(
                                        ref.id(), cluster.pods.usedBy(app, ref.id()), List.of()))
                                .toList(),
                        new DroppedObjectPolicy.Facts(available, false, hasClaims, cluster.pods.users(app)))
                .keySet();
        if (!staying.isEmpty() && RenameVersionEditor.isStuck(command)) {
            world.count("dropped object kept in a stuck roll-out");
        }
        List<ObjectRef> due =
                dropped.stream().filter(ref -> !staying.contains(ref.id())).toList();
        due.forEach(ref -> PruningRules.checkDeletion(cluster, command, ref.id()));
        return due;
    }
}
