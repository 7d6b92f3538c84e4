package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.reading.Kind;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the condition of a component from its workloads and other objects. Available: every workload has the right
 * stamp, its controller has seen this version, all wanted pods run the newest revision and have been stable for long
 * enough ({@link StabilityPeriod}), claims are bound, and custom resources report that they are ready. Failed: a
 * rollout or a custom resource has failed, or a pod of the newest revision will not start without help. A single crash
 * or a missing image is reported as a reason but does not count as failed; the caller has a deadline for these. A
 * component whose objects only need to exist is Available.
 */
public final class Judge {
    /** Kinds whose rollout has to finish. */
    public static final Set<String> WORKLOADS = Kind.names(Kind::isWorkload);

    private final ObservedCluster watched;
    private final Owner owner;
    private final String stamp;

    private Judge(ObservedCluster watched, Owner owner, Stamp stamp) {
        this.watched = watched;
        this.owner = owner;
        this.stamp = stamp.text();
    }

    /** Returns the verdict on a component's objects at a stamp. */
    public static Verdict of(ObservedCluster watched, Owner owner, Stamp stamp, Collection<ObjectRef> objects) {
        List<ObjectRef> workloads = objects.stream()
                .filter(o -> WORKLOADS.contains(o.kind()) && !ObjectView.isWaitedFor(o))
                .toList();
        List<ObjectRef> others =
                objects.stream().filter(ObjectView::isWaitedFor).toList();
        Judge judge = new Judge(watched, owner, stamp);
        Verdict verdict = judge.judge(workloads);
        return others.isEmpty() ? verdict : judge.addOthers(verdict, others);
    }

    /** Returns whether a workload, or an object of an operator, wants no pod now. */
    public static boolean isAtZero(ObservedCluster watched, ObjectRef ref) {
        Workload workload = watched.workload(ref);
        return workload != null
                ? workload.wanted() == 0
                : OperatedObject.of(ref, watched)
                        .filter(object -> object.pods().permanent() && object.wanted() == 0)
                        .isPresent();
    }

    /** Returns the old pods that have to be deleted before the newest revision of their StatefulSet can start. */
    public static List<PodView> holdingPods(ObservedCluster watched, Collection<ObjectRef> objects) {
        return objects.stream()
                .filter(ref -> ref.kind().equals("StatefulSet"))
                .flatMap(ref -> Stream.ofNullable(watched.workload(ref)))
                .flatMap(workload -> new WorkloadPods(workload, watched).holding().stream())
                .toList();
    }

    private Verdict addOthers(Verdict verdict, List<ObjectRef> refs) {
        // a pod is not scheduled before its claim is bound, so no pod waits for a claim if all are available
        boolean nobodyWaits = verdict.condition() == CopyCondition.Available;
        boolean current = true;
        boolean scheduled = verdict.podsScheduled();
        int ready = verdict.ready();
        int wanted = verdict.wanted();
        HealthIssue trouble = verdict.trouble();
        boolean failed = verdict.condition() == CopyCondition.Failed;
        for (ObjectRef ref : refs) {
            ObjectView seen = watched.object(ref);
            boolean here = seen != null && seen.isAt(stamp);
            if (here && seen != null && nobodyWaits && seen.isClaimWithoutPod()) {
                continue;
            }
            OperatedObject operated = OperatedObject.of(ref, watched).orElse(null);
            boolean well = here
                    && seen != null
                    && (operated == null ? seen.health() == ObjectView.Health.Current : operated.isWell());
            current &= well;
            scheduled &= seen != null && (operated == null || operated.isScheduled());
            wanted += operated == null ? 0 : operated.wanted();
            ready += here && operated != null ? operated.ready() : 0;
            HealthIssue issue =
                    !here || seen == null || well ? null : operated == null ? trouble(seen) : operated.trouble();
            failed |= (here && seen != null && seen.health() == ObjectView.Health.Failed)
                    || (issue != null && issue.lasting() && operated != null);
            trouble = HealthIssue.worse(trouble, issue);
        }
        CopyCondition condition =
                failed ? CopyCondition.Failed : current ? verdict.condition() : CopyCondition.Progressing;
        return new Verdict(condition, scheduled, ready, wanted, trouble);
    }

    /** Returns the issue from the object's status; that of a claim with its newest Event. */
    private @Nullable HealthIssue trouble(ObjectView seen) {
        HealthIssue own = seen.trouble();
        List<EventMessage> events = seen.isClaimWithoutPod() ? watched.said(seen.ref()) : List.of();
        return own == null || events.isEmpty() ? own : own.and(events.get(0).message());
    }

    private Verdict judge(List<ObjectRef> refs) {
        int ready = 0;
        int wanted = 0;
        boolean settled = true;
        boolean available = true;
        HealthIssue trouble = null;
        for (ObjectRef ref : refs) {
            Workload workload = watched.workload(ref);
            if (workload == null) {
                settled = false;
                available = false;
                continue;
            }
            WorkloadPods pods = new WorkloadPods(workload, watched);
            boolean here = workload.settledAt(stamp);
            boolean up = here && pods.available();
            settled &= here && (workload.complete() || workload.updated() >= workload.wanted());
            available &= up;
            if (!workload.complete()) {
                ready += pods.ready();
                wanted += workload.wanted();
            }
            if (!up) {
                trouble = HealthIssue.worse(trouble, here ? pods.trouble() : workload.unsettledAt(stamp));
            }
        }
        boolean scheduled = settled && scheduled(wanted);
        if (available) {
            return new Verdict(CopyCondition.Available, scheduled, ready, wanted, null);
        }
        boolean failed = trouble != null && trouble.lasting();
        CopyCondition condition = failed ? CopyCondition.Failed : CopyCondition.Progressing;
        return new Verdict(condition, scheduled, ready, wanted, trouble);
    }

    private boolean scheduled(int wanted) {
        int bound = 0;
        for (PodView pod : watched.podsOf(owner)) {
            if (pod.live() && !pod.bound()) {
                return false;
            }
            bound += pod.live() ? 1 : 0;
        }
        return bound >= wanted;
    }
}
