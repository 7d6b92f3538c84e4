package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.BoundClaim;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.JobResult;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.report.ObjectNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives the notes of a running component from what the watches show and what its inventory entry records. */
public final class ObjectNoteFinder {
    private ObjectNoteFinder() {}

    /**
     * Returns the notes as of this moment.
     *
     * @param objects the objects of the component that should exist
     */
    public static List<ObjectNote> of(
            ObservedCluster observed, ObjectOwner owner, InventoryEntry entry, List<ObjectRef> objects) {
        List<ObjectNote> notes = new ArrayList<>(BatchJobFinder.blockedRuns(observed, owner, objects));
        for (ObjectRef ref : objects) {
            ObjectView object = EntryAddressFinder.KINDS.contains(ref.kind()) ? observed.object(ref) : null;
            if (object != null && object.awaitsAddress()) {
                notes.add(new ObjectNote(
                        ObjectNote.Kind.NoAddress,
                        ref.id(),
                        ref.id()
                                + " has no address; check that a controller in this cluster serves it: kubectl describe "
                                + ref.id() + " -n " + ref.namespace()));
            }
            WorkloadView workload = observed.workload(ref);
            if (workload != null && workload.stage() == WorkloadView.Stage.PartialRollout) {
                notes.add(
                        new ObjectNote(
                                ObjectNote.Kind.PartialRollout,
                                ref.id(),
                                ref.id()
                                        + " keeps pods of an earlier revision because of a partition or the strategy OnDelete; a new copy would run only the newest"));
            }
        }
        entry.details()
                .boundClaims()
                .forEach((name, claim) -> dataLost(name, claim.loss(), entry).ifPresent(notes::add));
        notes.addAll(entry.details().notes());
        return notes;
    }

    /** Returns the note of a lost claim, until its Jobs have filled the new claim or another version runs. */
    private static Optional<ObjectNote> dataLost(String name, BoundClaim.@Nullable Loss loss, InventoryEntry entry) {
        if (loss == null || loss.generation() != entry.generation() || isFilled(loss, entry)) {
            return Optional.empty();
        }
        String id = "PersistentVolumeClaim/" + name;
        String remedy = loss.jobs().isEmpty()
                ? "restore the data from a backup. The next version of the application ends this note"
                : "these Jobs run again to fill it: " + String.join(", ", loss.jobs());
        return Optional.of(new ObjectNote(
                ObjectNote.Kind.DataLost,
                id,
                id + " was deleted by somebody else, and the new PVC does not have its data; " + remedy));
    }

    private static boolean isFilled(BoundClaim.Loss loss, InventoryEntry entry) {
        return !loss.jobs().isEmpty()
                && loss.jobs().stream()
                        .allMatch(job -> Optional.ofNullable(entry.jobs().get(job))
                                .map(CreatedJob::end)
                                .filter(JobResult::complete)
                                .isPresent());
    }
}
