package io.qonnect.agent.data;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.data.TaskResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work in the home between moves: measures the data, so that a pause can be predicted, and deletes expired snapshots. */
final class HomeKeeper {
    /** New data often grows fast, so the interval between measurements is the age of the stay, up to this time. */
    private static final Duration MAX_INTERVAL = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(HomeKeeper.class);

    private final TaskStep step;
    private final Instant now;

    HomeKeeper(TaskStep step, Instant now) {
        this.step = step;
        this.now = now;
    }

    /** Does what is due, and returns whether a Job is at work. */
    boolean work() throws ApiFailure, TaskStep.TaskFailed {
        DataRecord record = step.record();
        if (!step.task.expired().isEmpty() && record.result() == null) {
            if (step.run(List.of(MoverJob.inStore(MoverJob.Action.Forget, record, step.task.expired())))
                    .isEmpty()) {
                return true;
            }
            step.store(record.withResult(TaskResult.done(step.task, 0)));
        }
        return !now.isBefore(record.measureAt()) && measure();
    }

    private boolean measure() throws ApiFailure {
        DataRecord record = step.record();
        List<Claim> claims = step.ownClaims().stream()
                .filter(claim -> claim.bound() && !claim.deleting())
                .toList();
        long unreadable = claims.stream()
                .filter(Claim::singlePod)
                .mapToLong(Claim::capacity)
                .sum();
        List<MoverJob> jobs =
                step
                        .layout
                        .groups(claims.stream()
                                .filter(claim -> !claim.singlePod())
                                .map(Claim::name)
                                .toList())
                        .stream()
                        .map(group -> MoverJob.of(MoverJob.Action.Measure, record, group)
                                .withAttempt(record.measureAt().toString()))
                        .toList();
        try {
            Optional<List<JobProgress.Done>> done = step.run(jobs);
            if (done.isEmpty()) {
                return true;
            }
            scheduleNext(record.withBytes(unreadable
                    + done.get().stream().mapToLong(JobProgress.Done::bytes).sum()));
        } catch (TaskStep.TaskFailed | ApiFailure failure) {
            LOG.info(
                    "data could not be measured, and is measured again later claims={} why={}",
                    claims.stream().map(Claim::name).toList(),
                    failure.getMessage());
            scheduleNext(record);
        }
        return false;
    }

    /** Sets the time of the next measurement. A deletion of snapshots that has failed is tried again now. */
    private void scheduleNext(DataRecord record) throws ApiFailure {
        Duration age = Duration.between(record.since(), now);
        Duration interval =
                Collections.min(List.of(MAX_INTERVAL, Collections.max(List.of(PermitKeeper.FIRST_MEASUREMENT, age))));
        TaskResult result = record.result();
        boolean failed = result != null && result.failure() != null;
        step.store((failed ? record.withResult(null).withTaskSince(now) : record).withMeasureAt(now.plus(interval)));
    }
}
