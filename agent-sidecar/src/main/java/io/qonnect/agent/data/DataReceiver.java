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
        DataRecord record = step.record()
                .withResult(TaskResult.done(step.task, TaskStep.seconds(done.get())))
                .withBytes(Snapshot.totalBytes(snapshots));
        step.store(last ? record.withState(DataState.Restored).completedBy(claims) : record);
    }

    /** Returns the claims of the snapshots. Another cluster has reported them, so they are checked like any input. */
    private Set<String> wantedClaims() throws TaskStep.TaskFailed {
        Set<String> wanted = new TreeSet<>();
        for (Snapshot snapshot : step.task.snapshots()) {
            Set<String> names = snapshot.claims().keySet();
            if (!SNAPSHOT_ID.matcher(snapshot.id()).matches()
                    || names.isEmpty()
                    || !names.stream().allMatch(name -> step.layout.owns(name) && wanted.add(name))) {
                throw new TaskStep.TaskFailed(
                        "the source has named a snapshot that does not fit the component's claims");
            }
        }
        return wanted;
    }

    /**
     * Returns whether exactly the wanted claims exist, and all are marked as incomplete. A further claim from an earlier
     * stay is deleted, because a StatefulSet that scales up would start on it.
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
            boolean stays = wanted.contains(claim.name()) && !claim.deleting();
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
        if (record.state() == DataState.Current || record.state() == DataState.Saved) {
            throw new TaskStep.TaskFailed("they may have the only copy of their data");
        }
        List<Claim> copies = step.cluster.claims().stream()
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
