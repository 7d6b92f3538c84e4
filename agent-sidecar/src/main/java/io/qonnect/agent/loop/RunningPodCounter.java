package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Adds up what the pods of a component request, so that an autoscaled component is charged for the pods that it runs. */
final class RunningPodCounter {
    private static final Set<String> AUTOSCALERS = Set.of("HorizontalPodAutoscaler", "ScaledObject");
    private static final Set<String> BATCH = Set.of("Job", "CronJob");

    private RunningPodCounter() {}

    /**
     * Returns the report with the requests of the component's pods, if their number is steady. The pods of Jobs come and go, so a component with Jobs is counted only if it has an autoscaler, and then without them.
     */
    static ComponentReport withRequests(ComponentReport report, List<ObjectRef> objects, ObservedCluster observed) {
        boolean hasJobs = has(objects, BATCH);
        if (report.condition() != CopyCondition.Available || (hasJobs && !has(objects, AUTOSCALERS))) {
            return report;
        }
        Resources sum = Stream.concat(
                        Stream.of(OwnershipLabeler.owner(report.component())),
                        OperatorManagedKinds.podOwners(objects).stream())
                .flatMap(owner -> observed.podsOf(owner).stream())
                .filter(pod -> pod.live() && !(hasJobs && pod.workload().kind().equals("Job")))
                .map(PodView::requests)
                .reduce(Resources.ZERO, Resources::plus);
        boolean steady = hasJobs ? sum.pods() <= report.wantedReplicas() : sum.pods() == report.wantedReplicas();
        boolean hasWorkload = sum.pods() > 0 || report.idle() || has(objects, ComponentConditionEvaluator.WORKLOADS);
        return steady && hasWorkload ? report.withRequests(sum) : report;
    }

    private static boolean has(List<ObjectRef> objects, Set<String> kinds) {
        return objects.stream().anyMatch(ref -> kinds.contains(ref.kind()));
    }
}
