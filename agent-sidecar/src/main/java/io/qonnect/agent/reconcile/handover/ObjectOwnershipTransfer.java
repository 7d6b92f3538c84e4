package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves objects between the components of one application in its inventory. Objects belong to the application, so a
 * command takes the objects that it lists from the component that had them. The move is part of the inventory write
 * that records the command. From then on the previous owner's command leaves these objects alone, even when that
 * command is executed again or stops its component.
 *
 * <p>Configuration, accounts and policies are not moved: several components may share them, and the last of these
 * components removes them.
 */
public final class ObjectOwnershipTransfer {
    private ObjectOwnershipTransfer() {}

    /**
     * Returns the command with only the objects that the agent may apply, policies and shared objects first. Objects that a newer
     * command has transferred to another component are left out. An object in the command's {@code keep} list is
     * included only if the component already owns the object.
     */
    public static Command effective(Command command, AppInventory inventory) {
        InventoryEntry own = inventory.components().get(command.component().component());
        // A repeated command must not take back objects that other components have taken over since. This applies only
        // while the component runs the same version of the application: for a stopped component, the transfer may date
        // from an earlier version.
        boolean keepsRunning =
                own != null && own.action() == Command.Action.Run && own.generation() == command.generation();
        List<ObjectRef> givenUp = own != null && keepsRunning ? own.givenUp() : List.of();
        Set<String> handedOver = own != null && keepsRunning ? own.details().handedOver() : Set.of();
        // a shared autoscaler comes after its target, which KEDA's webhook looks up
        Map<Boolean, List<JsonNode>> shared = command.shared().stream()
                .collect(Collectors.partitioningBy(object -> ObjectScope.isAutoscaler(ObjectIds.of(object))));
        List<JsonNode> objects = Stream.of(shared.get(false), command.objects(), shared.get(true))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(object -> !ObjectScope.outlastsPods(ObjectIds.of(object))))
                .filter(object -> {
                    ObjectRef ref = ObjectRef.of(object);
                    if (handedOver.contains(ref.id())) {
                        return false;
                    }
                    if (command.keep().contains(ref.id())) {
                        return own != null && own.has(ref);
                    }
                    return ObjectIds.mayBeShared(ref.id())
                            || (givenUp.stream().noneMatch(ref::isSameObjectAs)
                                    && !isOwnedByNewerComponent(ref, command, inventory));
                })
                .toList();
        return command.withObjects(
                objects,
                command.shared().stream()
                        .filter(object -> !handedOver.contains(ObjectIds.of(object)))
                        .toList(),
                command.keep());
    }

    /**
     * Returns whether the object belongs to another component that has a newer version of the application (a higher
     * generation) than the command. For example, a late command of generation 5 must not take back a Service that
     * generation 6 gave to another component.
     *
     * <p>Generations restart after a restore from a backup, so a higher generation may be a leftover from before the
     * restore. The higher generation therefore counts only in two cases. Either the other component's command was
     * issued later than this one, or this command's component already runs here at the command's generation or a lower
     * one.
     */
    private static boolean isOwnedByNewerComponent(ObjectRef ref, Command command, AppInventory inventory) {
        InventoryEntry own = inventory.components().get(command.component().component());
        boolean continues =
                own != null && own.action() == Command.Action.Run && own.generation() <= command.generation();
        return siblings(inventory, command.component())
                .anyMatch(other -> (continues || other.stamp().isAbove(command.stamp()))
                        && other.generation() > command.generation()
                        && other.has(ref));
    }

    /**
     * Returns the inventory entries of all components after the command's objects have been moved to the command's
     * component. The records of moved Jobs and the volume claims of moved StatefulSets are moved too.
     */
    public static Map<String, InventoryEntry> take(Command command, InventoryEntry entry, AppInventory inventory) {
        List<ObjectRef> wanted = KubeObjects.refsOf(command);
        Set<String> prefixes = VolumeClaimManager.createdNames(command);
        Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
        Map<String, InventoryEntry> entries = new TreeMap<>(inventory.components());
        entries.remove(command.component().component());
        entries.replaceAll((name, other) -> {
            List<ObjectRef> taken = other.objects().stream()
                    .filter(ref -> wanted.stream().anyMatch(ref::isSameObjectAs)
                            ? !ObjectIds.mayBeShared(ref.id())
                            : VolumeClaimManager.isCreatedFrom(ref, other.claimed(), prefixes))
                    .toList();
            taken.stream()
                    .filter(other::hasCreatedJob)
                    .forEach(job -> jobs.putIfAbsent(job.name(), other.jobs().get(job.name())));
            Set<String> claimed = new TreeSet<>(other.claimed());
            claimed.removeAll(prefixes);
            return other.givingUp(taken).withClaimed(claimed);
        });
        entries.put(command.component().component(), entry.withJobs(jobs));
        return entries;
    }

    /** Returns whether another component of the application that runs here also uses the object. */
    public static boolean isUsedByAnother(ObjectRef ref, ComponentKey component, AppInventory inventory) {
        return siblings(inventory, component).anyMatch(other -> other.action() == Command.Action.Run && other.has(ref));
    }

    /** Returns whether a live object was last written by another component that still uses it. */
    public static boolean isOwnedByOtherComponent(JsonNode live, ComponentKey component, AppInventory inventory) {
        String writer = OwnershipLabeler.ownerOf(live).component();
        InventoryEntry entry = inventory.components().get(writer);
        return !writer.equals(component.component())
                && entry != null
                && entry.action() == Command.Action.Run
                && entry.has(ObjectRef.of(live));
    }

    /** Returns whether a pod with a component's labels belongs to a workload that is not the component's any more. */
    public static boolean isGivenUp(JsonNode pod, ComponentKey component, AppInventory inventory) {
        ObjectRef workload = KubeObjects.workloadOf(pod);
        InventoryEntry own = inventory.components().get(component.component());
        return (own != null && own.gaveUp(workload))
                || siblings(inventory, component)
                        .flatMap(other -> other.objects().stream())
                        .anyMatch(workload::isOrIsRunOf);
    }

    private static Stream<InventoryEntry> siblings(AppInventory inventory, ComponentKey component) {
        return inventory.components().entrySet().stream()
                .filter(each -> !each.getKey().equals(component.component()))
                .map(Map.Entry::getValue);
    }
}
