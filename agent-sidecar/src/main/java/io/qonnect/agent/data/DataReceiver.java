package io.qonnect.agent.data;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.data.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The destination's part in a move: fills the claims from snapshots. Also deletes the copies that moves leave behind. */
final class DataReceiver {
    private static final Pattern SNAPSHOT_ID = Pattern.compile("[0-9a-f]{8,64}");

    private final TaskStep step;

    DataReceiver(TaskStep step) {
        this.step = step;
    }

    /** Makes the component's claims equal to the task's snapshots. */
    void restore() throws ApiFailure, TaskStep.TaskFailed {
        boolean last = step.task.kind() == DataTask.Kind.Restore;
        List<Claim> claims = step.ownClaims();
        if (wereSavedAsSnapshots(claims)) {
            takeBack(claims);
            return;
        }
        if (!prepare(claims, wantedClaims())) {
            return;
        }
        List<Snapshot> snapshots = step.task.snapshots();
        Optional<List<JobProgress.Done>> done =
                step.run(snapshots.stream().map(snapshot -> job(snapshot, last)).toList());
        if (done.isEmpty()) {
            return;
        }
        for (int i = 0; last && i < snapshots.size(); i++) {
            if (!done.get().get(i).checksums().equals(snapshots.get(i).claims())) {
                throw new TaskStep.TaskFailed(
                        "the restored files differ from the saved ones in their names, owners, modes, sizes or times");
            }
        }
        // this comes last, because controllers copy some Secrets and ConfigMaps into a namespace only after its
        // creation
        List<String> lacking = step.cluster.lacking(step.task.needsOrNone().objects());
        if (!lacking.isEmpty()) {
            throw new TaskStep.TaskFailed("the pods could not start in the destination, which lacks "
                    + String.join(", ", lacking) + ". Create what is missing there, or add it to the component");
        }
        finish(claims, TaskStep.seconds(done.get()));
    }

    private void finish(List<Claim> claims, long seconds) throws ApiFailure {
        List<Snapshot> snapshots = step.task.snapshots();
        DataRecord record = step.record()
                .withStay(step.task.stay())
                .withResult(TaskResult.done(step.task, seconds))
                .withBytes(Snapshot.totalBytes(snapshots));
        step.store(
                step.task.kind() == DataTask.Kind.Restore
                        ? record.withState(DataState.Restored)
                                .completedBy(claims, snapshots)
                                .withRepository(snapshots.isEmpty() ? null : step.transfer())
                        : record);
    }

    /** Whether the task's snapshots were made of exactly these claims, as when the data comes back unchanged. */
    private boolean wereSavedAsSnapshots(List<Claim> claims) {
        DataRecord record = step.record();
        return step.task.goesBack()
                && record.state() == DataState.Released
                && claims.stream()
                        .noneMatch(claim -> claim.deleting() || !claim.users().isEmpty())
                && record.equals(record.completedBy(claims, step.task.snapshots()));
    }

    /** Ends the task without the store if nobody has changed the claims. Otherwise the next step treats them as any old copy. */
    private void takeBack(List<Claim> claims) throws ApiFailure, TaskStep.TaskFailed {
        Optional<Map<String, String>> found = step.check(claims);
        if (found.equals(Optional.of(step.record().checksums()))) {
            finish(claims, 0);
        } else if (found.isPresent()) {
            step.store(step.record().withLastCopy(null));
        }
    }

    /** Returns the claims of the snapshots. Another cluster has reported them, so they are checked like any input. */
    private Set<String> wantedClaims() throws TaskStep.TaskFailed {
        Set<String> wanted = new TreeSet<>();
        for (Snapshot snapshot : step.task.snapshots()) {
            Set<String> names = snapshot.claims().keySet();
            if (!SNAPSHOT_ID.matcher(snapshot.id()).matches()
                    || names.isEmpty()
                    || !names.stream().allMatch(name -> step.layout.owns(name) && wanted.add(name))) {
                throw new TaskStep.TaskFailed("the source has named a snapshot that does not fit the component's PVCs");
            }
        }
        return wanted;
    }

    /**
     * Returns whether exactly the wanted claims exist, and all are marked as incomplete. A further claim from an earlier
     * stay is deleted, because a StatefulSet that scales up would start on it. A claim that is too small is replaced.
     */
    private boolean prepare(List<Claim> claims, Set<String> wanted) throws ApiFailure, TaskStep.TaskFailed {
        if (!step.areExpendable(claims)) {
            return false;
        }
        Set<String> missing = new TreeSet<>(wanted);
        Map<String, String> touched = new TreeMap<>();
        wanted.forEach(name -> touched.put(name, ""));
        claims.forEach(claim -> touched.put(claim.name(), claim.uid()));
        step.store(step.record()
                .withState(DataState.Restoring)
                .withStay(step.task.stay())
                .withClaims(touched)
                .withChecksums(Map.of()));
        boolean ready = true;
        for (Claim claim : claims) {
            missing.remove(claim.name());
            boolean stays = wanted.contains(claim.name())
                    && !claim.deleting()
                    && claim.capacity() >= step.task.needsOrNone().claimBytes().getOrDefault(claim.name(), 0L);
            ready &= stays && claim.isBeingRestored();
            if (!stays) {
                delete(claim);
            } else if (!claim.isBeingRestored()) {
                step.cluster.mark(claim, ClaimMark.RESTORING);
            }
        }
        for (String name : missing) {
            step.cluster.createClaim(name);
        }
        return ready && missing.isEmpty();
    }

    private void delete(Claim claim) throws ApiFailure {
        // Kubernetes keeps a claim for as long as any pod names it
        step.cluster.stopJobs();
        if (!claim.deleting()) {
            step.cluster.delete(claim);
        }
    }

    private MoverJob job(Snapshot snapshot, boolean last) {
        return MoverJob.of(
                        MoverJob.Action.Restore,
                        step.record(),
                        step.layout.group(List.copyOf(snapshot.claims().keySet())))
                .withTransfers(List.of(step.transfer()))
                .withSnapshot(snapshot)
                .withLast(last)
                .withPullsImages(!last && step.task.round() == 1);
    }

    /** Deletes the claims that are marked as copies. */
    void discard() throws ApiFailure, TaskStep.TaskFailed {
        DataRecord record = step.record();
        List<Claim> claims = step.cluster.claims();
        if (record.state() == DataState.Saved
                || (record.state() == DataState.Current && claims.stream().anyMatch(Claim::bound))) {
            throw new TaskStep.TaskFailed("they may have the only copy of their data");
        }
        List<Claim> copies = claims.stream()
                .filter(claim -> claim.mark() != null && record.claims().containsKey(claim.name()))
                .toList();
        if (copies.isEmpty()) {
            step.store(record.withState(DataState.None)
                    .withClaims(Map.of())
                    .withChecksums(Map.of())
                    .withBytes(null)
                    .withResult(TaskResult.done(step.task, 0)));
        } else if (step.areExpendable(copies)) {
            step.store(record.withState(DataState.Released));
            for (Claim claim : copies) {
                delete(claim);
            }
        }
    }
}
