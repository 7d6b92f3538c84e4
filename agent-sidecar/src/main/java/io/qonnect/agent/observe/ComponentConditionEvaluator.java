package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the condition of a component from its workloads and other objects.
 *
 * <p>A component is Available if every workload was applied by the expected command and its controller has seen that
 * version. In addition, all wanted pods must run the newest revision and have been stable for long enough
 * ({@link StabilityPeriod}), volume claims must be bound, and custom resources must report that they are ready. A
 * component whose objects only need to exist is Available.
 *
 * <p>A component is Failed if a rollout or a custom resource has failed, or if a pod of the newest revision cannot
 * start without intervention. A single crash or a missing image is reported as a reason but does not count as Failed;
 * the caller applies a deadline to these cases.
 */
public final class ComponentConditionEvaluator {
    /** Kinds whose rollout has to finish. */
    public static final Set<String> WORKLOADS = ManifestKind.names(ManifestKind::isWorkload);

    private final ObservedCluster observed;
    private final ObjectOwner owner;
    private final String stamp;

    private ComponentConditionEvaluator(ObservedCluster observed, ObjectOwner owner, Stamp stamp) {
        this.observed = observed;
        this.owner = owner;
        this.stamp = stamp.text();
    }

    /**
     * Returns the condition and pod counts of a component.
     *
     * @param stamp identifies the component's newest command; a workload last applied by another command does not count
     *     as available
     */
    public static ObservedComponentHealth of(
            ObservedCluster observed, ObjectOwner owner, Stamp stamp, Collection<ObjectRef> objects) {
        List<ObjectRef> workloads = objects.stream()
                .filter(o -> WORKLOADS.contains(o.kind()) && !ObjectView.isWaitedFor(o))
                .toList();
        List<ObjectRef> others =
                objects.stream().filter(ObjectView::isWaitedFor).toList();
        ComponentConditionEvaluator evaluator = new ComponentConditionEvaluator(observed, owner, stamp);
        ObservedComponentHealth verdict = evaluator.evaluate(workloads);
        return others.isEmpty() ? verdict : evaluator.addOthers(verdict, others);
    }

    /** Returns whether a workload, or an object that an operator manages, currently wants zero pods. */
    public static boolean isAtZero(ObservedCluster observed, ObjectRef ref) {
        WorkloadView workload = observed.workload(ref);
        return workload != null
                ? workload.wanted() == 0
                : OperatorManagedObjectEvaluator.of(ref, observed)
                        .filter(object -> object.pods().permanent() && object.wanted() == 0)
                        .isPresent();
    }

    /** Returns the old pods that have to be deleted before the newest revision of their StatefulSet can start. */
    public static List<PodView> blockingPods(ObservedCluster observed, Collection<ObjectRef> objects) {
        return objects.stream()
                .filter(ref -> ref.kind().equals("StatefulSet"))
                .flatMap(ref -> Stream.ofNullable(observed.workload(ref)))
                .flatMap(workload -> new WorkloadPodEvaluator(workload, observed).podsBlockingRollout().stream())
                .toList();
    }

    private ObservedComponentHealth addOthers(ObservedComponentHealth verdict, List<ObjectRef> refs) {
        // if all pods are available, no pod is waiting for a volume claim, because a pod is scheduled only after its
        // claims are bound
        boolean isAvailable = verdict.condition() == CopyCondition.Available;
        boolean current = true;
        boolean scheduled = verdict.podsScheduled();
        int ready = verdict.ready();
        int wanted = verdict.wanted();
        HealthIssue healthIssue = verdict.issue();
        boolean failed = verdict.condition() == CopyCondition.Failed;
        for (ObjectRef ref : refs) {
            ObjectView seen = observed.object(ref);
            if (seen != null && ObjectIds.mayBeShared(ref.id()) && !seen.owner().equals(owner)) {
                // another component has written the shared object since, and waits for it
                continue;
            }
            boolean isCurrent = seen != null && seen.isAt(stamp);
            if (isCurrent && seen != null && isAvailable && seen.isClaimWithoutPod()) {
                continue;
            }
            OperatorManagedObjectEvaluator operated =
                    OperatorManagedObjectEvaluator.of(ref, observed).orElse(null);
            boolean healthy = isCurrent
                    && seen != null
                    && (operated == null ? seen.health() == ObjectView.Health.Current : operated.isHealthy());
            current &= healthy;
            scheduled &= seen != null && (operated == null || operated.isScheduled());
            wanted += operated == null ? 0 : operated.wanted();
            ready += isCurrent && operated != null ? operated.ready() : 0;
            HealthIssue issue = !isCurrent || seen == null || healthy
                    ? null
                    : operated == null ? healthIssue(seen) : operated.healthIssue();
            failed |= (isCurrent && seen != null && seen.health() == ObjectView.Health.Failed)
                    || (issue != null && issue.lasting() && operated != null);
            healthIssue = HealthIssue.worse(healthIssue, issue);
        }
        CopyCondition condition =
                failed ? CopyCondition.Failed : current ? verdict.condition() : CopyCondition.Progressing;
        return new ObservedComponentHealth(condition, scheduled, ready, wanted, healthIssue);
    }

    /**
     * Returns the issue in the object's status. For a pending volume claim, the message of its newest Event is
     * appended.
     */
    private @Nullable HealthIssue healthIssue(ObjectView seen) {
        HealthIssue own = QuotaRefusal.explained(seen.ref(), seen.issue());
        List<EventMessage> events = seen.isClaimWithoutPod() ? observed.eventsFor(seen.ref()) : List.of();
        return own == null || events.isEmpty() ? own : own.and(events.get(0).message());
    }

    private ObservedComponentHealth evaluate(List<ObjectRef> refs) {
        int ready = 0;
        int wanted = 0;
        boolean settled = true;
        boolean available = true;
        HealthIssue healthIssue = null;
        for (ObjectRef ref : refs) {
            WorkloadView workload = observed.workload(ref);
            if (workload == null) {
                settled = false;
                available = false;
                continue;
            }
            WorkloadPodEvaluator podEvaluator = new WorkloadPodEvaluator(workload, observed);
            boolean isCurrent = workload.settledAt(stamp);
            boolean up = isCurrent && podEvaluator.available();
            settled &= isCurrent && (workload.complete() || workload.updated() >= workload.wanted());
            available &= up;
            if (!workload.complete()) {
                ready += podEvaluator.ready();
                wanted += workload.wanted();
            }
            if (!up) {
                healthIssue = HealthIssue.worse(
                        healthIssue,
                        isCurrent
                                ? podEvaluator.healthIssue()
                                : QuotaRefusal.explained(ref, workload.unsettledAt(stamp)));
            }
        }
        boolean scheduled = settled && scheduled(wanted);
        if (available) {
            return new ObservedComponentHealth(CopyCondition.Available, scheduled, ready, wanted, null);
        }
        boolean failed = healthIssue != null && healthIssue.lasting();
        CopyCondition condition = failed ? CopyCondition.Failed : CopyCondition.Progressing;
        return new ObservedComponentHealth(condition, scheduled, ready, wanted, healthIssue);
    }

    private boolean scheduled(int wanted) {
        int bound = 0;
        for (PodView pod : observed.podsOf(owner)) {
            if (pod.live() && !pod.bound()) {
                return false;
            }
            bound += pod.live() ? 1 : 0;
        }
        return bound >= wanted;
    }
}
