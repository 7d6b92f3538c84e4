package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The CronJobs and unfinished Jobs of a component in one cluster. The agent reports them so that a move to another
 * cluster neither repeats nor interrupts a run.
 *
 * @param schedules the CronJobs of the copy, ordered by name
 * @param runs the unfinished Jobs, ordered by name
 */
public record BatchJobStatus(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Schedule> schedules,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Run> runs) {
    public static final BatchJobStatus NONE = new BatchJobStatus(List.of(), List.of());

    public BatchJobStatus {
        schedules = schedules == null ? List.of() : List.copyOf(schedules);
        runs = runs == null ? List.of() : List.copyOf(runs);
    }

    /**
     * A CronJob.
     *
     * @param name name of the CronJob
     * @param suspended whether the CronJob is certain to start no more runs, so that {@code lastRun} is final
     * @param lastRun scheduled time of the newest run that it started or took over; null = none
     * @param created when it was created, which is where its schedule begins; null = it was not seen yet
     * @param suspendedByHand whether somebody other than QONNECT has suspended the CronJob in this cluster
     */
    public record Schedule(
            String name,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean suspended,
            @Nullable Instant lastRun,
            @Nullable Instant created,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean suspendedByHand) {}

    /**
     * An unfinished Job.
     *
     * @param name name of the Job
     * @param cronJob the CronJob that started it; null = none
     * @param manifest for a Job that a command lists, the hash of its manifest in the application's specification; else
     *     null
     * @param stuck whether its pod cannot start or keeps failing
     */
    public record Run(
            String name,
            @Nullable String cronJob,
            @Nullable String manifest,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean stuck) {}

    /** Returns the CronJob with this name; null = there is none. */
    public @Nullable Schedule schedule(String name) {
        return schedules.stream().filter(s -> s.name().equals(name)).findFirst().orElse(null);
    }

    /** Whether all CronJobs are suspended, while a Job that a CronJob started is still unfinished. */
    @JsonIgnore
    public boolean isFinishing() {
        return runs.stream().anyMatch(run -> run.cronJob() != null)
                && schedules.stream().allMatch(Schedule::suspended);
    }
}
