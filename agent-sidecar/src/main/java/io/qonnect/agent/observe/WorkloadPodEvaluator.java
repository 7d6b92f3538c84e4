package io.qonnect.agent.observe;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Judges the pods of one workload: whether they are stable, and if not, why. */
final class WorkloadPodEvaluator {
    /** Reasons of a container that did start. */
    private static final Set<String> CRASHES = Set.of("CrashLoopBackOff", "OOMKilled");

    private final WorkloadView workload;
    private final ObservedCluster observed;
    private final Instant now;
    private final List<PodView> live;

    /** Result of the pod that ended last; null = none has ended. */
    private final @Nullable PodTermination last;

    WorkloadPodEvaluator(WorkloadView workload, ObservedCluster observed) {
        this.workload = workload;
        this.observed = observed;
        this.now = observed.now();
        List<PodView> pods = observed.podsOf(workload.owner()).stream()
                .filter(this::belongsToWorkload)
                .toList();
        this.live = pods.stream().filter(PodView::live).toList();
        this.last = pods.stream()
                .filter(this::isNewest)
                .map(PodView::end)
                .filter(Objects::nonNull)
                .max(Comparator.comparing(PodTermination::at))
                .orElse(null);
    }

    /**
     * Returns the number of ready pods. The workload's own count is updated later, so it is used only if no pod has
     * been seen yet.
     */
    int ready() {
        return live.isEmpty()
                ? workload.ready()
                : (int) live.stream().filter(PodView::ready).count();
    }

    /** Returns whether all wanted pods exist and are stable, or the workload is a Job that makes progress. */
    boolean available() {
        return workload.complete()
                || (workload.rolledOut()
                        && live.stream().allMatch(pod -> pod.isReadyAndStable(last, now, observed.minStability())))
                || isJobAtWork();
    }

    /**
     * Returns whether the workload is a Job that works, whatever its counts say. They lag behind the pods whenever one pod ends
     * and the next starts. After a success, the next pod may take its time to start, unless it shows a fault.
     */
    private boolean isJobAtWork() {
        if (!workload.ref().kind().equals("Job") || workload.finished() || quotaRefusal() != null) {
            return false;
        }
        boolean succeeded = last == null
                ? workload.stage() == WorkloadView.Stage.PartlyDone && live.size() >= workload.total()
                : last.failure() == null;
        return succeeded
                ? live.stream()
                        .filter(pod -> pod.end() == null)
                        .map(pod -> PodDiagnoser.of(pod, last, observed))
                        .allMatch(issue -> issue == null || issue.pausing())
                : !live.isEmpty()
                        && live.size() >= workload.wanted()
                        && live.stream().allMatch(pod -> pod.isReadyAndStable(last, now, observed.minStability()));
    }

    /** Returns why the workload is not available; null = unknown. */
    @Nullable
    HealthIssue healthIssue() {
        HealthIssue worst = worstIssue();
        return worst == null ? null : worst.withRemedy();
    }

    private @Nullable HealthIssue worstIssue() {
        HealthIssue workloadFailure = workload.failure();
        if (workloadFailure != null && workloadFailure.pausing()) {
            return workloadFailure;
        }
        HealthIssue refusal = quotaRefusal();
        HealthIssue pods = live.stream()
                .map(pod -> isNewest(pod) ? PodDiagnoser.of(pod, last, observed) : podsBlockingRollout(pod))
                .reduce(refusal == null ? creationFailure() : null, HealthIssue::worse);
        if (last != null && last.at().plus(StabilityPeriod.MAX_DURATION).isAfter(now)) {
            pods = HealthIssue.worse(pods, last.failure());
        }
        if (refusal != null) {
            // a fault of the pods that exist comes first, since another cluster may not have that fault
            return pods == null || pods.pausing() ? refusal : pods.and(refusal.message());
        }
        if (workloadFailure == null || !workloadFailure.lasting() || pods == null) {
            return HealthIssue.worse(workloadFailure, pods);
        }
        // prefer the pod's issue to an exceeded rollout deadline: a slow image pull may still succeed, and after a
        // fault the pod's message is more specific
        return pods.pausing() && workloadFailure.reason().equals("ProgressDeadlineExceeded")
                ? pods
                : HealthIssue.lasting(pods.reason(), pods.message()).and(workloadFailure.message());
    }

    /** Returns the refusal of a pod by the tenant's quota; null = the quota refuses none. */
    @Nullable
    HealthIssue quotaRefusal() {
        if (workload.finished()) {
            return null;
        }
        HealthIssue ofConditions = QuotaRefusal.explain(workload.ref(), workload.failure());
        return ofConditions == null ? QuotaRefusal.explain(workload.ref(), creationFailure()) : ofConditions;
    }

    /** Returns why no pod can be created. A Deployment has this reason in its conditions; other workloads report the
     * reason only in Events.
     */
    private @Nullable HealthIssue creationFailure() {
        if (workload.total() >= workload.wanted()) {
            return null;
        }
        return observed.eventsFor(workload.ref()).stream()
                .findFirst()
                .filter(EventMessage::warning)
                .map(event ->
                        HealthIssue.temporary(event.reason(), workload.ref().text() + ": " + event.message()))
                .orElse(null);
    }

    /** Returns why no pod of a Job starts; null = a pod runs or has run, or nothing is known to be wrong. */
    @Nullable
    HealthIssue startFailure() {
        if (live.isEmpty()) {
            return last == null ? HealthIssue.worse(quotaRefusal(), creationFailure()) : null;
        }
        return live.stream().anyMatch(pod -> pod.runs() || pod.end() != null)
                ? null
                : live.stream()
                        .map(pod -> PodDiagnoser.of(pod, null, observed))
                        .filter(issue -> issue != null && !issue.pausing() && !CRASHES.contains(issue.reason()))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * Returns the old pods that block the rollout of the newest revision. A StatefulSet replaces a pod only once that
     * pod is ready, even if the newest revision would fix the pod.
     */
    List<PodView> podsBlockingRollout() {
        return live.stream().filter(pod -> !isNewest(pod) && isBlocking(pod)).toList();
    }

    private boolean isBlocking(PodView pod) {
        // revisions of a StatefulSet start with its name; pods of a Job with the same name have no revision
        boolean old = pod.revision().startsWith(workload.ref().name() + "-");
        return old && !pod.ready() && workload.heldByOldPods();
    }

    private @Nullable HealthIssue podsBlockingRollout(PodView pod) {
        return isBlocking(pod)
                ? HealthIssue.temporary(
                        "OldPodNotReady",
                        "pod " + pod.name() + " is of an older revision and not ready, and "
                                + workload.ref().text()
                                + " does not replace it before it is. The agent deletes it; without the right to do so:"
                                + " kubectl delete pod " + pod.name() + " -n "
                                + workload.ref().namespace())
                : null;
    }

    private boolean belongsToWorkload(PodView pod) {
        String name = workload.ref().name();
        return switch (workload.ref().kind()) {
            case "Deployment" -> {
                ReplicaSetView set = observed.replicaSet(workload.ref().namespace(), pod.controller());
                yield set == null
                        ? pod.controller().equals(name + "-" + pod.revision())
                        : set.deployment().equals(name);
            }
            // a Job and a StatefulSet may have the same name; pods of a Job have no revision
            case "Job" -> pod.controller().equals(name) && pod.revision().isEmpty();
            default ->
                pod.controller().equals(name)
                        && (workload.revision().isEmpty() || !pod.revision().isEmpty());
        };
    }

    /**
     * Returns whether a pod has the workload's newest revision. Failures of older pods do not count, as the newest
     * revision may fix them.
     */
    private boolean isNewest(PodView pod) {
        if (!workload.ref().kind().equals("Deployment")) {
            return workload.revision().isEmpty() || workload.revision().equals(pod.revision());
        }
        ReplicaSetView set = observed.replicaSet(workload.ref().namespace(), pod.controller());
        return set != null && set.revision().equals(workload.revision());
    }
}
