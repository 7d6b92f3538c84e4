package io.qonnect.agent.data;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.data.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The source's part in a move: backs the claims up, and marks them as an old copy once the data has its new home. */
final class DataSender {
    /** Each snapshot is listed in reports and decisions, whose size is limited. */
    private static final int MAX_CLAIMS = 64;

    private final TaskStep step;

    DataSender(TaskStep step) {
        this.step = step;
    }

    /** Backs up while the component runs. Such a copy is not consistent, and only shortens the last one. */
    void seed() throws ApiFailure, TaskStep.TaskFailed {
        List<Claim> claims = claimsWithData();
        for (Claim claim : claims) {
            Optional<Claim.User> other =
                    claim.users().stream().filter(user -> !user.own()).findFirst();
            if (other.isPresent()) {
                throw new TaskStep.TaskFailed("the pod " + other.get().pod() + " uses the claim " + claim.name()
                        + ", and is no part of the component");
            }
        }
        if (!step.transfer().equals(step.record().repository())) {
            if (step.run(List.of(MoverJob.inStore(MoverJob.Action.Open, step.record(), List.of(step.transfer()))))
                    .isEmpty()) {
                return;
            }
            step.store(step.record().withRepository(step.transfer()));
        }
        Optional<TaskResult> result = backUp(claims, false);
        if (result.isPresent()) {
            step.store(step.record()
                    .withResult(result.get())
                    .withBytes(Snapshot.totalBytes(result.get().snapshots())
                            + result.get().unseededBytes()));
        }
    }

    /**
     * Backs up the stopped component. The permit is gone already, so no pod of the component can write afterwards.
     *
     * @param stopped whether the component's workloads and pods are gone
     */
    void save(boolean stopped) throws ApiFailure, TaskStep.TaskFailed {
        List<Claim> claims = claimsWithData();
        if (step.record().permitted()
                || !stopped
                || claims.stream().anyMatch(claim -> !claim.users().isEmpty())) {
            // a backup that overlaps with a pod does not count
            step.cluster.stopJobs();
            return;
        }
        Optional<TaskResult> result = backUp(claims, true);
        if (result.isPresent()) {
            Map<String, String> checksums = new TreeMap<>();
            result.get().snapshots().forEach(snapshot -> checksums.putAll(snapshot.claims()));
            step.store(step.record()
                    .withState(DataState.Saved)
                    .completedBy(claims)
                    .withChecksums(checksums)
                    .withResult(result.get())
                    .withBytes(Snapshot.totalBytes(result.get().snapshots())));
        }
    }

    private List<Claim> claimsWithData() throws ApiFailure, TaskStep.TaskFailed {
        if (step.record().state() != DataState.Current || step.record().stay() != step.task.stay()) {
            throw new TaskStep.TaskFailed("the cluster does not have the current data");
        }
        List<Claim> claims = step.ownClaims().stream()
                .filter(claim ->
                        claim.bound() && !(claim.deleting() && claim.users().isEmpty()))
                .toList();
        if (claims.size() > MAX_CLAIMS) {
            throw new TaskStep.TaskFailed(
                    "the component has " + claims.size() + " claims, and at most " + MAX_CLAIMS + " can move");
        }
        return claims;
    }

    private Optional<TaskResult> backUp(List<Claim> claims, boolean last) throws ApiFailure, TaskStep.TaskFailed {
        List<Claim> unreadable =
                claims.stream().filter(claim -> claim.singlePod() && !last).toList();
        List<MoverJob> jobs = step
                .layout
                .groups(claims.stream().map(Claim::name).toList())
                .stream()
                .map(group -> MoverJob.of(MoverJob.Action.Backup, step.record(), group)
                        .withTransfers(List.of(step.transfer()))
                        .withLast(last)
                        .withUnreadable(unreadable.stream().map(Claim::name).collect(Collectors.toSet())))
                .toList();
        return step.run(jobs)
                .map(done -> new TaskResult(
                        step.task.id(),
                        null,
                        IntStream.range(0, jobs.size())
                                .mapToObj(i -> snapshot(jobs.get(i), done.get(i)))
                                .toList(),
                        TaskStep.seconds(done),
                        unreadable.stream().mapToLong(Claim::capacity).sum()));
    }

    private static Snapshot snapshot(MoverJob job, JobProgress.Done done) {
        return new Snapshot(
                done.snapshot(),
                job.group().claims().stream()
                        .collect(Collectors.toMap(
                                claim -> claim, claim -> done.checksums().getOrDefault(claim, ""))),
                done.bytes());
    }

    /** Marks the saved claims as an old copy. Claims that pods may have written since the backup get no mark. */
    void release() throws ApiFailure, TaskStep.TaskFailed {
        DataRecord record = step.record();
        if (record.state() != DataState.Saved && record.state() != DataState.Released) {
            throw new TaskStep.TaskFailed("no snapshot is known to have their data");
        }
        for (Claim claim : step.cluster.claims()) {
            if (claim.mark() == null && claim.uid().equals(record.claims().get(claim.name()))) {
                step.cluster.mark(
                        claim,
                        new ClaimMark(Objects.requireNonNull(record.checksums().get(claim.name()))));
            }
        }
        step.store(record.withState(DataState.Released).withResult(TaskResult.done(step.task, 0)));
    }
}
