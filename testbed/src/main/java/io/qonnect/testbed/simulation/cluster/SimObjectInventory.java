package io.qonnect.testbed.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.agent.reconcile.prune.ObsoleteObjectFinder;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects in one member cluster, and the component that each belongs to. The agent's production code decides which
 * objects a command takes over, skips and drops; the writes to the API server are a model.
 */
public final class SimObjectInventory {

    private final SimEnvironment world;
    private final ClusterContext cluster;
    private final SimDroppedObjectPruner pruner;
    private final SimWorkloads workloads;
    private final SimPods pods;
    private final SimCronJobs cronJobs;
    private final Map<AppKey, AppInventory> inventories = new TreeMap<>();
    private final Map<AppKey, Map<String, LiveObject>> objects = new TreeMap<>();

    SimObjectInventory(
            SimEnvironment world, ClusterContext cluster, SimWorkloads workloads, SimPods pods, SimCronJobs cronJobs) {
        this.world = world;
        this.cluster = cluster;
        this.workloads = workloads;
        this.pods = pods;
        this.cronJobs = cronJobs;
        this.pruner = new SimDroppedObjectPruner(world, cluster, workloads, pods);
    }

    /**
     * Applies the objects of a Run command, and deletes the component's obsolete objects. Returns whether the component
     * has taken over running pods from another component, as happens after a rename.
     */
    boolean run(Command wanted) {
        ComponentKey key = wanted.component();
        AppKey app = key.application();
        Command command = ObjectOwnershipTransfer.effective(wanted, of(app));
        List<ObjectRef> listed = KubeObjects.refsOf(command);
        boolean inherits = listed.stream()
                .map(ObjectRef::id)
                .anyMatch(id -> ObjectIds.needsHandover(id) && !has(key, id) && serves(app, id));
        if (inherits) {
            world.count("objects handed over");
        }
        InventoryEntry entry = record(command, listed);
        for (JsonNode manifest : command.objects()) {
            String id = ObjectIds.of(manifest);
            LiveObject object = live(app).computeIfAbsent(id, none -> new LiveObject());
            // Users stop relying on an object once any version of the application omits the object. This holds even if
            // that version never reached this cluster and a later version lists the object again.
            object.reliedOn &=
                    cluster.users().versions.listsThroughout(app, id, object.generation, command.generation());
            object.generation = command.keep().contains(id) ? object.generation : command.generation();
            if (id.equals(SimManifests.CRON_JOB)) {
                cronJobs.apply(app, manifest);
            }
        }
        remove(
                command,
                pruner.due(
                        command,
                        ObsoleteObjectFinder.of(command, entry),
                        objectsOf(key).keySet()));
        return inherits;
    }

    /** Deletes the dropped objects of a running component that need not stay any longer. */
    void prune(Command command) {
        ComponentKey key = command.component();
        InventoryEntry entry =
                Objects.requireNonNull(of(key.application()).components().get(key.component()));
        List<ObjectRef> due = pruner.due(
                command, ObsoleteObjectFinder.of(command, entry), objectsOf(key).keySet());
        if (!due.isEmpty()) {
            remove(command, due);
            // The pods of a deleted workload may have been the last users of other objects.
            prune(command);
        }
    }

    /**
     * Executes a command that stops a component. PersistentVolumeClaims with data are kept unless the stop is
     * permanent.
     */
    void stop(Command command) {
        Map<String, LiveObject> live = live(command.component().application());
        remove(
                command,
                record(command, List.of()).objects().stream()
                        .filter(ref -> command.permanent() || !holdsData(ref.id(), live.get(ref.id())))
                        .toList());
    }

    private static boolean holdsData(String id, @Nullable LiveObject object) {
        return ObjectIds.isClaim(id) && object != null && object.used;
    }

    /**
     * Records a command in the agent's inventory of objects before it is executed, and transfers the listed objects
     * from other components to the command's component.
     */
    private InventoryEntry record(Command command, List<ObjectRef> listed) {
        AppKey app = command.component().application();
        InventoryEntry before = of(app).components().get(command.component().component());
        List<ObjectRef> mayExist = new ArrayList<>(listed);
        List<ObjectRef> givenUp = new ArrayList<>();
        if (before != null) {
            mayExist.addAll(before.objects());
            before.givenUp().stream().filter(ref -> !listed.contains(ref)).forEach(givenUp::add);
        }
        InventoryEntry entry = new InventoryEntry(
                command.stamp(),
                command.generation(),
                command.action(),
                mayExist,
                null,
                Map.of(),
                Set.of(),
                givenUp,
                false,
                false,
                EntryDetails.NONE);
        store(app, ObjectOwnershipTransfer.take(command, entry, of(app)));
        return entry;
    }

    private void remove(Command command, List<ObjectRef> refs) {
        ComponentKey key = command.component();
        AppKey app = key.application();
        for (ObjectRef ref : refs) {
            LiveObject gone = live(app).get(ref.id());
            if (gone != null && ObjectOwnershipTransfer.isUsedByAnother(ref, key, of(app))) {
                // The shared object is not deleted, because another component's inventory entry lists it. That entry is
                // outdated if the wish that last wrote the object assigned it to this component. In that
                // case, mark the object as unused.
                boolean wasLastUser =
                        key.component().equals(cluster.users().versions.lister(app, ref.id(), gone.generation));
                gone.used &= !wasLastUser;
                gone.reliedOn &= !wasLastUser;
            } else if (gone != null) {
                live(app).remove(ref.id());
                pods.delete(app, ref.id());
                world.engine.trace(() -> cluster.name() + " deletes " + ref.id() + " of " + key);
                cluster.observer().objectDeleted(cluster.name(), command, ref.id(), gone);
                if (holdsData(ref.id(), gone)) {
                    world.count("data deleted");
                } else if (ref.id().equals(SimManifests.CRON_JOB)) {
                    cronJobs.delete(command);
                }
            }
        }
        Map<String, InventoryEntry> entries = new TreeMap<>(of(app).components());
        entries.computeIfPresent(
                key.component(),
                (name, entry) -> entry.withObjects(entry.objects().stream()
                        .filter(ref -> !refs.contains(ref))
                        .toList()));
        store(app, entries);
    }

    private void store(AppKey app, Map<String, InventoryEntry> entries) {
        inventories.put(app, new AppInventory(app, null, false, entries, null));
    }

    private AppInventory of(AppKey app) {
        return inventories.computeIfAbsent(app, AppInventory::none);
    }

    private Map<String, LiveObject> live(AppKey app) {
        return objects.computeIfAbsent(app, none -> new TreeMap<>());
    }

    /** Returns the objects that belong to a component, by object id. */
    public Map<String, LiveObject> objectsOf(ComponentKey key) {
        InventoryEntry entry = of(key.application()).components().get(key.component());
        Map<String, LiveObject> own = new TreeMap<>();
        for (ObjectRef ref : entry == null ? List.<ObjectRef>of() : entry.objects()) {
            own.compute(ref.id(), (id, none) -> live(key.application()).get(id));
        }
        return own;
    }

    boolean has(ComponentKey key, String id) {
        return objectsOf(key).containsKey(id);
    }

    /** Returns the component to which an object belongs. */
    Optional<ComponentKey> holder(AppKey app, String id) {
        return of(app).components().keySet().stream()
                .map(app::component)
                .filter(key -> has(key, id))
                .findFirst();
    }

    /**
     * Marks a command's objects as used, because its pods have become available. From now on, a PersistentVolumeClaim
     * among them counts as holding data.
     */
    void available(Command command) {
        Map<String, LiveObject> own = objectsOf(command.component());
        command.objects().stream()
                .map(ObjectIds::of)
                .filter(own::containsKey)
                .forEach(id -> Objects.requireNonNull(own.get(id)).used = true);
    }

    /** Whether an object exists and the pods of its workload serve. */
    public boolean serves(AppKey app, String id) {
        LiveObject object = live(app).get(id);
        return object != null
                && object.used
                && holder(app, id).filter(workloads::serves).isPresent();
    }

    /** Returns the component that has the application's data in this cluster, whether or not the component runs. */
    public Optional<ComponentKey> withData(AppKey app) {
        return holdsData(SimManifests.CLAIM, live(app).get(SimManifests.CLAIM))
                ? holder(app, SimManifests.CLAIM)
                : Optional.empty();
    }
}
