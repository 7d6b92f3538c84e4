package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ObjectNote;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the CronJobs and the unfinished Jobs of a component. The Jobs and their pods are read too, because the status
 * of a CronJob can miss a run: the controller fails to record a run if the CronJob is suspended while the Job is being
 * created.
 */
public final class BatchJobFinder {
    /**
     * Time to wait after a CronJob is suspended. After this time the CronJob controller is assumed to have noticed the
     * suspension, and the agent is assumed to have observed every Job created before the suspension.
     */
    static final Duration SETTLES_AFTER = Duration.ofSeconds(2);

    /**
     * Matches the name of a Job that the CronJob controller created: the CronJob's name, followed by the scheduled time
     * in minutes since 1970.
     */
    private static final Pattern SCHEDULED_NAME = Pattern.compile("(.+)-([0-9]{8})");

    /**
     * Limit on how far in the future the scheduled time in a Job's name may be. A Job with a later time is assumed not
     * to have been named by the CronJob controller.
     */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final ObservedCluster observed;
    private final ObjectOwner owner;
    private final List<ObjectRef> cronJobs;

    /** Every known Job of the component's CronJobs, and whether it is unfinished. */
    private final Map<String, Boolean> jobs = new TreeMap<>();

    private BatchJobFinder(ObservedCluster observed, ObjectOwner owner, List<ObjectRef> cronJobs) {
        this.observed = observed;
        this.owner = owner;
        this.cronJobs = cronJobs;
        if (!cronJobs.isEmpty()) {
            findScheduledJobs();
        }
    }

    /**
     * Returns the CronJobs and the unfinished Jobs of a component that should run.
     *
     * @param kept ids of objects that stay only until another component takes them over, and so need not have been
     *     applied by the newest command
     * @param unconfirmed the Jobs that count as running unless they are seen suspended or failed, because the report cannot say yet that they are complete
     * @param enforced whether the agent reverts a suspension of a CronJob by others
     */
    public static BatchJobStatus running(
            ObservedCluster observed,
            ObjectOwner owner,
            InventoryEntry entry,
            List<String> kept,
            Predicate<ObjectRef> unconfirmed,
            Predicate<ObjectRef> enforced) {
        BatchJobFinder work = new BatchJobFinder(
                observed,
                owner,
                entry.objects().stream().filter(ObjectView::isCronJob).sorted().toList());
        List<BatchJobStatus.Schedule> schedules = work.cronJobs.stream()
                .map(ref -> {
                    ObjectView seen = observed.object(ref);
                    return work.schedule(
                            ref,
                            seen,
                            seen != null
                                    && (seen.isAt(entry.stamp().text()) || kept.contains(ref.id()))
                                    && work.isSettled(ref),
                            !enforced.test(ref));
                })
                .toList();
        return new BatchJobStatus(
                schedules,
                Stream.concat(work.scheduledRuns(), work.listedRuns(entry, unconfirmed))
                        .sorted(Comparator.comparing(BatchJobStatus.Run::name))
                        .toList());
    }

    /**
     * Returns the last state of the CronJobs of a component that should stop. The component's replacement in another
     * cluster continues the schedules from this state.
     */
    public static BatchJobStatus stopped(ObservedCluster observed, ObjectOwner owner) {
        List<ObjectView> last = observed.lastCronJobs(owner);
        BatchJobFinder work = new BatchJobFinder(
                observed, owner, last.stream().map(ObjectView::ref).toList());
        return new BatchJobStatus(
                last.stream()
                        .map(seen -> work.schedule(
                                seen.ref(),
                                seen,
                                observed.object(seen.ref()) == null || work.isSettled(seen.ref()),
                                true))
                        .toList(),
                List.of());
    }

    /**
     * Returns whether a CronJob was suspended less than {@link #SETTLES_AFTER} ago, so that a new Job may still appear.
     * No event signals the end of this period, so the caller has to check again.
     */
    public static boolean isSettling(ObservedCluster observed, InventoryEntry entry) {
        return entry.objects().stream()
                .map(observed::suspendedSince)
                .anyMatch(since -> since != null && observed.now().isBefore(since.plus(SETTLES_AFTER)));
    }

    private boolean isSettled(ObjectRef cronJob) {
        Instant since = observed.suspendedSince(cronJob);
        return since != null && !observed.now().isBefore(since.plus(SETTLES_AFTER));
    }

    private void findScheduledJobs() {
        for (ObjectRef ref : cronJobs) {
            ObjectView seen = observed.object(ref);
            if (seen != null && seen.cronJob() != null) {
                seen.cronJob().active().forEach(job -> jobs.put(job, true));
            }
        }
        for (PodView pod : observed.podsOf(owner)) {
            if (cronJobOf(pod.controller()) != null) {
                jobs.merge(pod.controller(), pod.live(), Boolean::logicalOr);
            }
        }
        for (ObjectRef ref : observed.workloadsOf(owner)) {
            WorkloadView job = observed.workload(ref);
            // The agent sets the annotation qonnect.io/stamp on every Job that it applies. A Job without it is a run of
            // a CronJob, whether scheduled or started by hand.
            if (job != null && ref.kind().equals("Job") && job.stamp().isEmpty()) {
                jobs.put(ref.name(), isUnfinished(job));
            }
        }
    }

    /**
     * Returns whether a Job runs, which it does until it is Complete or Failed, also while it has no pod. A Job that waits
     * suspended and has done nothing yet does not count.
     */
    private static boolean isUnfinished(WorkloadView job) {
        return !job.finished() && !job.deleting() && (job.stage() != WorkloadView.Stage.Suspended || job.total() > 0);
    }

    private @Nullable String cronJobOf(String job) {
        Matcher name = SCHEDULED_NAME.matcher(job);
        return name.matches() && cronJobs.stream().anyMatch(ref -> ref.name().equals(name.group(1)))
                ? name.group(1)
                : null;
    }

    private BatchJobStatus.Schedule schedule(
            ObjectRef ref, @Nullable ObjectView seen, boolean suspended, boolean mayBeByHand) {
        CronJobView cronJob = seen == null ? null : seen.cronJob();
        if (cronJob == null) {
            return new BatchJobStatus.Schedule(ref.name(), false, null, null, false);
        }
        Stream<Instant> byName = jobs.keySet().stream()
                .filter(job -> ref.name().equals(cronJobOf(job)))
                .map(job -> Instant.EPOCH.plus(Duration.ofMinutes(
                        Long.parseLong(job.substring(ref.name().length() + 1)))))
                .filter(time -> time.isBefore(observed.now().plus(CLOCK_TOLERANCE)));
        Instant lastRun = Stream.concat(Stream.ofNullable(cronJob.lastRun()), byName)
                .max(Comparator.naturalOrder())
                .orElse(null);
        return new BatchJobStatus.Schedule(
                ref.name(), suspended, lastRun, cronJob.created(), mayBeByHand && cronJob.suspendedByHand());
    }

    private Stream<BatchJobStatus.Run> scheduledRuns() {
        return jobs.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(job -> new BatchJobStatus.Run(job.getKey(), cronJobOf(job.getKey()), null, isStuck(job.getKey())));
    }

    private Stream<BatchJobStatus.Run> listedRuns(InventoryEntry entry, Predicate<ObjectRef> unconfirmed) {
        return entry.objects().stream().filter(entry::hasCreatedJob).flatMap(ref -> {
            WorkloadView job = observed.workload(ref);
            CreatedJob createdJob = entry.jobs().get(ref.name());
            boolean runs = (job == null || job.complete()) ? unconfirmed.test(ref) : isUnfinished(job);
            return createdJob != null && runs
                    ? Stream.of(new BatchJobStatus.Run(ref.name(), null, createdJob.manifest(), isStuck(ref.name())))
                    : Stream.empty();
        });
    }

    /** Returns a note for each CronJob that has a run whose pod cannot be created or cannot start. */
    public static List<ObjectNote> blockedRuns(ObservedCluster observed, ObjectOwner owner, List<ObjectRef> objects) {
        BatchJobFinder work = new BatchJobFinder(
                observed, owner, objects.stream().filter(ObjectView::isCronJob).toList());
        Map<String, ObjectNote> notes = new TreeMap<>();
        work.scheduledRuns().filter(run -> run.cronJob() != null).forEach(run -> {
            WorkloadView job = observed.workload(new ObjectRef("batch/v1", "Job", owner.namespace(), run.name()));
            HealthIssue issue = job == null ? null : new WorkloadPodEvaluator(job, observed).startFailure();
            String id = "CronJob/" + run.cronJob();
            if (issue != null) {
                notes.putIfAbsent(
                        id,
                        new ObjectNote(
                                ObjectNote.Kind.RunCannotStart,
                                id,
                                "the run " + run.name() + " of " + id + " cannot start: " + issue.message()));
            }
        });
        return List.copyOf(notes.values());
    }

    /** Returns whether a Job has pods, and none of them can start. */
    private boolean isStuck(String job) {
        List<PodView> pods = observed.podsOf(owner).stream()
                .filter(pod -> pod.live() && pod.controller().equals(job))
                .toList();
        return !pods.isEmpty() && pods.stream().allMatch(pod -> pod.issue() != null && !pod.runs());
    }
}
