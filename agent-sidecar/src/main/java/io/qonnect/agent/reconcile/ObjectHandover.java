package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Moves objects between the components of one application in its inventory. An object belongs to the application, so
 * a command takes what it lists from the component that had it, in the same write that records the command. The
 * earlier owner's command leaves such an object alone from then on, also when it is executed again or stops.
 *
 * <p>Configuration and accounts are not moved: several components may have them, and the last one removes them.
 */
public final class ObjectHandover {
    private ObjectHandover() {}

    /**
     * Returns the command as it is executed: with its shared objects in front, and without the objects that a newer
     * command has given to another component. An object that it both lists and keeps is never created or taken.
     */
    public static Command effective(Command command, AppInventory inventory) {
        ComponentEntry own = inventory.components().get(command.component().component());
        // a stopped entry has the generation of its stop, which says nothing about when it gave objects up
        boolean goesOn = own != null && own.action() == Command.Action.Run && own.generation() == command.generation();
        List<ObjectRef> givenUp = own != null && goesOn ? own.givenUp() : List.of();
        List<JsonNode> objects = Stream.concat(command.shared().stream(), command.objects().stream())
                .filter(object -> {
                    ObjectRef ref = ObjectRef.of(object);
                    if (command.keep().contains(ref.id())) {
                        return own != null && own.has(ref);
                    }
                    return isShareable(ref)
                            || (givenUp.stream().noneMatch(ref::isSameObjectAs) && !isOfNewer(ref, command, inventory));
                })
                .toList();
        return command.withObjects(objects, command.shared(), command.keep());
    }

    /**
     * Whether a component of a newer generation has an object. Generations start again after a restore, so they are compared
     * only if that component's stamp is later, too, or if the command continues the generations of its own running copy.
     */
    private static boolean isOfNewer(ObjectRef ref, Command command, AppInventory inventory) {
        ComponentEntry own = inventory.components().get(command.component().component());
        boolean continues =
                own != null && own.action() == Command.Action.Run && own.generation() <= command.generation();
        return siblings(inventory, command.component())
                .anyMatch(other -> (continues || other.stamp().isAbove(command.stamp()))
                        && other.generation() > command.generation()
                        && other.has(ref));
    }

    /**
     * Returns all entries after a component has taken the objects of its command from the others, with the records of
     * their Jobs and the claims of their StatefulSets.
     */
    public static Map<String, ComponentEntry> take(Command command, ComponentEntry entry, AppInventory inventory) {
        List<ObjectRef> wanted = Reconciler.refs(command);
        Set<String> prefixes = Claims.createdNames(command);
        Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
        Map<String, ComponentEntry> entries = new TreeMap<>(inventory.components());
        entries.remove(command.component().component());
        entries.replaceAll((name, other) -> {
            List<ObjectRef> taken = other.objects().stream()
                    .filter(ref -> wanted.stream().anyMatch(ref::isSameObjectAs)
                            ? !isShareable(ref)
                            : Claims.isCreatedFrom(ref, other.claimed(), prefixes))
                    .toList();
            taken.stream()
                    .filter(other::hasMade)
                    .forEach(job -> jobs.putIfAbsent(job.name(), other.jobs().get(job.name())));
            Set<String> claimed = new TreeSet<>(other.claimed());
            claimed.removeAll(prefixes);
            return other.givingUp(taken).withClaimed(claimed);
        });
        entries.put(command.component().component(), entry.withJobs(jobs));
        return entries;
    }

    /** Returns whether another component that runs here has an object, too. */
    public static boolean isUsedByAnother(ObjectRef ref, ComponentKey component, AppInventory inventory) {
        return siblings(inventory, component).anyMatch(other -> other.action() == Command.Action.Run && other.has(ref));
    }

    /** Returns whether the component that wrote a live object last is another one, and still has the object. */
    static boolean isOfAnother(JsonNode live, ComponentKey component, AppInventory inventory) {
        String writer = ObjectLabels.ownerOf(live).component();
        ComponentEntry entry = inventory.components().get(writer);
        return !writer.equals(component.component())
                && entry != null
                && entry.action() == Command.Action.Run
                && entry.has(ObjectRef.of(live));
    }

    /** Returns whether a pod with a component's labels belongs to a workload that is not the component's any more. */
    static boolean isGivenUp(JsonNode pod, ComponentKey component, AppInventory inventory) {
        ObjectRef workload = workloadOf(pod);
        ComponentEntry own = inventory.components().get(component.component());
        return (own != null && own.gaveUp(workload))
                || siblings(inventory, component)
                        .flatMap(other -> other.objects().stream())
                        .anyMatch(workload::isOrIsRunOf);
    }

    /** A Deployment names its ReplicaSets after itself and the hash of their template. */
    private static ObjectRef workloadOf(JsonNode pod) {
        JsonNode owner = pod.at("/metadata/ownerReferences/0");
        String name = owner.path("name").asText();
        String suffix = "-" + pod.at("/metadata/labels/pod-template-hash").asText();
        boolean ofDeployment = owner.path("kind").asText().equals("ReplicaSet") && name.endsWith(suffix);
        return new ObjectRef(
                owner.path("apiVersion").asText(),
                ofDeployment ? "Deployment" : owner.path("kind").asText(),
                pod.at("/metadata/namespace").asText(),
                ofDeployment ? name.substring(0, name.length() - suffix.length()) : name);
    }

    static boolean isShareable(ObjectRef ref) {
        return ObjectIds.isShareable(ref.id());
    }

    private static Stream<ComponentEntry> siblings(AppInventory inventory, ComponentKey component) {
        return inventory.components().entrySet().stream()
                .filter(each -> !each.getKey().equals(component.component()))
                .map(Map.Entry::getValue);
    }
}
