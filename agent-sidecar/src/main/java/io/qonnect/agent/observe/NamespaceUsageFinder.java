package io.qonnect.agent.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what the workloads of a namespace take of its quota, and which of them wait for the quota. */
public final class NamespaceUsageFinder {
    private final ObservedCluster observed;
    private final Set<ObjectRef> listed = new HashSet<>();

    /** The state of the objects that commands list, without their pods. */
    private final Map<String, WorkloadUsage> states = new TreeMap<>();

    private NamespaceUsageFinder(ObservedCluster observed) {
        this.observed = observed;
    }

    /**
     * Returns the usage by {@link WorkloadUsage#nameOf name}, for every pod of the namespace.
     *
     * @param commands the commands that run components in the namespace
     * @param unapplied the components whose command is still to be applied
     */
    public static Map<String, WorkloadUsage> of(
            ObservedCluster observed, String namespace, List<Command> commands, Set<ComponentKey> unapplied) {
        NamespaceUsageFinder finder = new NamespaceUsageFinder(observed);
        for (Command command : commands) {
            for (JsonNode object : command.objects()) {
                finder.addObject(ObjectRef.of(object), command, unapplied.contains(command.component()));
            }
        }
        Map<String, WorkloadUsage> usage = new TreeMap<>(finder.states);
        observed.podsIn(namespace)
                .filter(pod -> !pod.finished())
                .collect(Collectors.groupingBy(finder::nameOf))
                .forEach((name, pods) ->
                        usage.put(name, finder.withPods(usage.getOrDefault(name, WorkloadUsage.NONE), pods)));
        return usage;
    }

    private void addObject(ObjectRef ref, Command command, boolean unapplied) {
        listed.add(ref);
        WorkloadView workload = observed.workload(ref);
        if (workload != null) {
            boolean starting = !workload.settledAt(command.stamp().text());
            addState(
                    ref,
                    starting,
                    starting || workload.total() > workload.updated(),
                    refusedAmong(Stream.of(workload)));
        } else if (ObjectView.isCronJob(ref)) {
            ComponentKey key = command.component();
            ObjectOwner owner =
                    new ObjectOwner(ref.namespace(), key.application().name(), key.component());
            addState(
                    ref,
                    false,
                    false,
                    refusedAmong(observed.workloadsOf(owner).stream()
                            .filter(job -> job.isOrIsRunOf(ref))
                            .flatMap(job -> Stream.ofNullable(observed.workload(job)))));
        } else if (WorkloadUsage.isIntegration(ref)) {
            Optional<OperatorManagedObjectEvaluator> operated = OperatorManagedObjectEvaluator.of(ref, observed);
            boolean healthy =
                    operated.filter(OperatorManagedObjectEvaluator::isHealthy).isPresent();
            boolean refused = operated.map(OperatorManagedObjectEvaluator::healthIssue)
                    .filter(issue -> issue.reason().equals(ComponentReport.TENANT_QUOTA))
                    .isPresent();
            addState(ref, unapplied, unapplied || !healthy, refused ? List.of(ref) : List.of());
        } else if (unapplied) {
            addState(ref, true, true, List.of());
        }
    }

    private List<ObjectRef> refusedAmong(Stream<WorkloadView> workloads) {
        return workloads
                .filter(workload -> new WorkloadPodEvaluator(workload, observed).quotaRefusal() != null)
                .map(WorkloadView::ref)
                .toList();
    }

    private void addState(ObjectRef ref, boolean starting, boolean changing, List<ObjectRef> refused) {
        states.put(
                WorkloadUsage.nameOf(ref),
                new WorkloadUsage(QuotaAmount.NONE, Map.of(), QuotaAmount.NONE, true, starting, changing, refused));
    }

    private WorkloadUsage withPods(WorkloadUsage state, List<PodView> pods) {
        List<QuotaAmount> requests =
                pods.stream().map(NamespaceUsageFinder::requestOf).toList();
        return new WorkloadUsage(
                requests.stream().reduce(QuotaAmount.NONE, QuotaAmount::plus),
                pods.stream()
                        .filter(PodView::live)
                        .collect(Collectors.toMap(PodView::name, NamespaceUsageFinder::requestOf)),
                requests.stream().reduce(QuotaAmount.NONE, QuotaAmount::maxWith),
                state.owned() || pods.stream().anyMatch(this::isOwned),
                state.starting(),
                state.changing(),
                state.refused());
    }

    private static QuotaAmount requestOf(PodView pod) {
        return new QuotaAmount(1, pod.requests().cpuMillis(), pod.requests().memoryBytes(), 0, 0);
    }

    /** Whether a pod belongs to a component. The pods of a workload that was released keep their labels. */
    private boolean isOwned(PodView pod) {
        WorkloadView workload = observed.workload(pod.workload());
        return !(workload == null ? pod.owner() : workload.owner()).isNobody();
    }

    private String nameOf(PodView pod) {
        ObjectOwner owner = pod.owner();
        if (owner.application().isEmpty() && !owner.component().isEmpty()) {
            return WorkloadUsage.nameOfIntegration(owner.component());
        }
        ObjectRef workload = pod.workload();
        ObjectRef cronJob = new ObjectRef(
                "batch/v1", "CronJob", owner.namespace(), workload.name().replaceFirst("-[0-9]+$", ""));
        boolean isRun = !listed.contains(workload) && listed.contains(cronJob) && workload.isOrIsRunOf(cronJob);
        return WorkloadUsage.nameOf(isRun ? cronJob : workload);
    }
}
