package io.qonnect.agent.reconcile;

import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.agent.reconcile.prune.DroppedObjectInspector;
import io.qonnect.agent.reconcile.prune.ObsoleteObjectFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ObjectNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Removes the objects that one command no longer wants, and updates the inventory: some after a new version, all after
 * a stop.
 */
final class ComponentObjectRemover {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final Command command;
    private final InventoryEditor editor;
    private final ReconcileContext context;
    private final ObjectRemover remover;

    ComponentObjectRemover(
            MemberClusterApi api,
            OwnershipLabeler objectLabels,
            Command command,
            InventoryEditor editor,
            ObjectDeleter deleter,
            ReconcileContext context) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.command = command;
        this.editor = editor;
        this.context = context;
        this.remover = new ObjectRemover(
                api,
                objectLabels,
                new VolumeClaimManager(api, objectLabels),
                command,
                editor,
                deleter,
                context.promised());
    }

    /**
     * Removes the objects that an earlier command created and this applied one no longer lists, unless they must stay.
     *
     * @param available whether the objects of the command are Available
     */
    void prune(boolean available) throws ApiFailure {
        InventoryEntry entry = editor.entry();
        List<ObjectRef> dropped = ObsoleteObjectFinder.of(command, entry);
        List<ObjectNote> notes = new DroppedObjectInspector(api, objectLabels, command, entry)
                .staying(dropped.stream().filter(this::isOnlyOwn).toList(), available);
        Set<String> staying = new TreeSet<>(command.keep());
        staying.addAll(context.promised());
        notes.forEach(note -> staying.add(note.object()));
        remover.remove(
                dropped.stream().filter(ref -> !staying.contains(ref.id())).toList());
        List<ObjectRef> there = new ArrayList<>(KubeObjects.refsOf(command));
        entry.objects().stream()
                .filter(ref -> staying.contains(ref.id())
                        && (dropped.contains(ref) || command.keep().contains(ref.id())))
                .forEach(there::add);
        Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
        jobs.keySet().removeIf(name -> !staying.contains("Job/" + name));
        jobs.putAll(JobRunPolicy.toInventory(command, entry));
        Set<String> claimed = new TreeSet<>(entry.claimed());
        claimed.removeIf(prefix -> command.skipped().contains("PersistentVolumeClaim/" + prefix + "-*"));
        editor.update(now -> now.withClaimed(claimed)
                .withObjects(there)
                .withJobs(jobs)
                .givingUp(remover.givenUp())
                .withDetails(details -> details.withDue(Set.of()).withNotes(ObjectNote.Kind.StillInUse, notes)));
    }

    /**
     * Whether the fate of a dropped object is this component's to decide, because nobody else has or awaits the object.
     */
    private boolean isOnlyOwn(ObjectRef ref) {
        return !context.wantedElsewhere().contains(ref.id())
                && !command.skipped().contains(ref.id())
                && !ObjectOwnershipTransfer.isUsedByAnother(ref, command.component(), editor.inventory());
    }

    /** Removes all objects of a stopped component. */
    CommandOutcome stop() throws ApiFailure {
        List<ObjectRef> left = remover.removeAll();
        if (!left.isEmpty()) {
            return CommandOutcome.of(
                    CommandOutcome.Phase.Stopping,
                    editor.inventory(),
                    ApiFailure.TERMINATING,
                    ApiFailure.terminatingMessage(left.get(0).text()));
        }
        // when a component is stopped for good, the inventory no longer tracks its remaining volume claims, which are
        // left to the cluster's administrators
        boolean last = command.permanent() || editor.entry().orphaned();
        editor.update(entry -> {
            InventoryEntry rest = entry.givingUp(remover.givenUp());
            return last ? rest.withClaimed(Set.of()).withDetails(details -> EntryDetails.NONE) : rest;
        });
        return CommandOutcome.of(CommandOutcome.Phase.ObjectsGone, editor.inventory());
    }
}
