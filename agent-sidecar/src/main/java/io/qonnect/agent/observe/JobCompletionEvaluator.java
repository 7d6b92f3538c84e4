package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps track of a component's Jobs, which may already be deleted: clusters remove finished Jobs, failed ones included.
 * A component is complete when it runs nothing but Jobs and each of them was seen complete.
 */
public final class JobCompletionEvaluator {
    private JobCompletionEvaluator() {}

    /**
     * Returns the report, marked as complete if the component has only Jobs to run and all of them succeeded, or as
     * failed if a deleted Job had failed. A Job that was not seen to finish, because somebody deleted it or no agent
     * was running, counts as neither complete nor failed.
     *
     * @param objects all objects of the component
     * @param existing the component's objects without the Jobs that were created and have since been deleted
     */
    public static ComponentReport withCompletion(
            ComponentReport report, List<ObjectRef> objects, List<ObjectRef> existing, ObservedCluster observed) {
        if (report.condition() != CopyCondition.Available) {
            return report;
        }
        List<Optional<WorkloadView>> jobs = objects.stream()
                .filter(JobCompletionEvaluator::isJob)
                .map(ref ->
                        Optional.ofNullable(existing.contains(ref) ? observed.workload(ref) : observed.finished(ref)))
                .toList();
        Optional<HealthIssue> failure = objects.stream()
                .filter(ref -> !existing.contains(ref))
                .flatMap(ref -> Stream.ofNullable(observed.finished(ref)))
                .flatMap(job -> Stream.ofNullable(job.failure()))
                .findFirst();
        if (failure.isPresent()) {
            return failed(report, failure.get());
        }
        boolean done = !jobs.isEmpty()
                && runsOnlyJobs(objects)
                && jobs.stream()
                        .allMatch(job -> job.filter(WorkloadView::complete).isPresent());
        return done ? report.complete() : report;
    }

    /**
     * Returns the inventory entry with the results of its Jobs added.
     *
     * @param existing the component's objects without the Jobs that were created and have since been deleted, as in
     *     {@link #withCompletion}
     */
    public static InventoryEntry withJobResults(
            InventoryEntry entry, List<ObjectRef> existing, ObservedCluster observed) {
        Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
        for (ObjectRef ref : entry.objects()) {
            boolean exists = existing.contains(ref);
            WorkloadView job = exists ? observed.workload(ref) : observed.finished(ref);
            CreatedJob createdJob = entry.hasCreatedJob(ref) ? jobs.get(ref.name()) : null;
            if (createdJob != null
                    && job != null
                    && (!exists || job.settledAt(entry.stamp().text()))) {
                jobs.put(ref.name(), new CreatedJob(createdJob.generation(), createdJob.manifest(), job.end()));
            }
        }
        return entry.withJobs(jobs);
    }

    /**
     * Returns whether a Job has to count as running in a report although it is not seen to run. Otherwise there would be reports
     * with neither a run nor {@code completed}, on which the lead would start the Job elsewhere. That concerns a Job that the watch
     * has yet to show, and a complete Job of a component that is not Available for the moment.
     */
    public static boolean isUnconfirmed(
            ObjectRef job, ComponentReport report, List<ObjectRef> existing, ObservedCluster observed) {
        WorkloadView seen = existing.contains(job) ? observed.workload(job) : observed.finished(job);
        return seen == null
                ? existing.contains(job)
                : seen.complete() && report.condition() == CopyCondition.Progressing && runsOnlyJobs(existing);
    }

    private static boolean runsOnlyJobs(List<ObjectRef> objects) {
        return objects.stream().allMatch(ref -> isJob(ref) || !doesOngoingWork(ref));
    }

    private static ComponentReport failed(ComponentReport report, HealthIssue failure) {
        return ComponentReport.builder(report.component(), report.stamp(), report.generation(), CopyCondition.Failed)
                .podsScheduled(report.podsScheduled())
                .readyReplicas(report.readyReplicas())
                .wantedReplicas(report.wantedReplicas())
                .reason(failure.reason())
                .message(failure.message())
                .build();
    }

    private static boolean isJob(ObjectRef ref) {
        return ref.kind().equals("Job") && ref.group().equals("batch");
    }

    /**
     * Returns whether an object does ongoing work. Custom resources are assumed to do so, since the agent does not know
     * what they do.
     */
    private static boolean doesOngoingWork(ObjectRef ref) {
        return ComponentConditionEvaluator.WORKLOADS.contains(ref.kind())
                || ref.kind().equals("CronJob")
                || (ObjectView.isWaitedFor(ref)
                        && !ref.kind().equals("PersistentVolumeClaim")
                        && !ObjectScope.isPolicy(ref.id()));
    }
}
