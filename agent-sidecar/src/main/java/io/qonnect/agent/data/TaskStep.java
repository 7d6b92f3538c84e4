package io.qonnect.agent.data;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One step of work on a {@link DataTask}: the record as it is stored, and the means to run Jobs and to end the task. */
final class TaskStep {
    private static final int MAX_MESSAGE_LENGTH = 300;

    final DataCluster cluster;
    final DataTask task;
    final ClaimLayout layout;
    private DataRecord record;
    private @Nullable Integer percent;

    /** Thrown when a task cannot succeed. The message is a clause for users. */
    static final class TaskFailed extends Exception {
        TaskFailed(String message) {
            super(message);
        }
    }

    TaskStep(DataCluster cluster, DataTask task, ClaimLayout layout, DataRecord record) {
        this.cluster = cluster;
        this.task = task;
        this.layout = layout;
        this.record = record;
    }

    DataRecord record() {
        return record;
    }

    /** Returns how far the running Jobs are; null = not known. */
    @Nullable
    Integer percent() {
        return percent;
    }

    String transfer() {
        return Objects.requireNonNull(task.transfer());
    }

    void store(DataRecord next) throws ApiFailure {
        if (!next.equals(record)) {
            cluster.write(next);
            record = next;
        }
    }

    /** Ends the task with a failure. */
    void fail(String message) throws ApiFailure {
        store(record.withResult(TaskResult.failed(task, redact(message))));
    }

    /** Returns a message as it may be reported. The message may quote a container, so the values of Secrets are hidden. */
    String redact(String message) {
        return SafeText.plain(
                SecretValueRedactor.of(layout.objects()).redact(message).strip(), MAX_MESSAGE_LENGTH);
    }

    /** Returns the component's claims that have a volume. The others have no data. */
    List<Claim> boundClaims() throws ApiFailure {
        return ownClaims().stream().filter(Claim::bound).toList();
    }

    /** Runs a Job for each claim, and returns the checksums by claim once all have succeeded. */
    Optional<Map<String, String>> check(List<Claim> claims) throws ApiFailure, TaskFailed {
        return run(claims.stream()
                        .map(claim -> MoverJob.of(MoverJob.Action.Check, record, layout.group(List.of(claim.name()))))
                        .toList())
                .map(jobs -> {
                    Map<String, String> checksums = new TreeMap<>();
                    jobs.forEach(job -> checksums.putAll(job.checksums()));
                    return checksums;
                });
    }

    /** Returns the claims that the command's manifests give the component. */
    List<Claim> ownClaims() throws ApiFailure {
        return cluster.claims().stream()
                .filter(claim -> layout.owns(claim.name()))
                .toList();
    }

    /** Runs Jobs, and returns their results in order once all have succeeded. */
    Optional<List<JobProgress.Done>> run(List<MoverJob> jobs) throws ApiFailure, TaskFailed {
        List<JobProgress.Done> done = new ArrayList<>();
        int percentSum = 0;
        for (JobProgress progress : cluster.run(jobs)) {
            if (progress instanceof JobProgress.Failed failed) {
                throw new TaskFailed(failed.message());
            } else if (progress instanceof JobProgress.Done result) {
                done.add(result);
                percentSum += 100;
            } else if (progress instanceof JobProgress.Running running && running.percent() != null) {
                percentSum += running.percent();
            }
        }
        percent = done.size() == jobs.size() || percentSum == 0 ? null : percentSum / jobs.size();
        return done.size() == jobs.size() ? Optional.of(done) : Optional.empty();
    }

    /**
     * Returns whether it is proven that overwriting or deleting some claims loses nothing. A claim must be empty, be an
     * unfinished copy, or still have the files that were saved from it.
     */
    boolean areExpendable(List<Claim> claims) throws ApiFailure, TaskFailed {
        for (Claim claim : claims) {
            if (!claim.users().isEmpty()) {
                throw new TaskFailed("the pod " + claim.users().get(0).pod() + " uses the PVC " + claim.name());
            }
        }
        List<Claim> unproven = claims.stream()
                .filter(claim -> claim.bound() && !claim.deleting() && !claim.isBeingRestored())
                .toList();
        if (unproven.isEmpty()) {
            return true;
        }
        Optional<Map<String, String>> checks = check(unproven);
        for (int i = 0; checks.isPresent() && i < unproven.size(); i++) {
            Claim claim = unproven.get(i);
            String found = checks.get().get(claim.name());
            if (!ClaimMark.EMPTY.equals(found) && (found == null || !new ClaimMark(found).equals(claim.mark()))) {
                throw new TaskFailed("the PVC " + claim.name()
                        + " has files that no snapshot has. Delete the PVC if they are not needed");
            }
        }
        return checks.isPresent();
    }

    /** Returns how long some Jobs took, which ran side by side. */
    static long seconds(List<JobProgress.Done> jobs) {
        return jobs.stream().mapToLong(JobProgress.Done::seconds).max().orElse(0);
    }
}
