package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Last observed state of an object that is not a workload but has a health of its own.
 *
 * @param ref name of the object
 * @param owner owner according to its labels
 * @param stamp the annotation {@code qonnect.io/stamp}, which identifies the command that last applied the object;
 *     empty = none
 * @param deleting whether it is being deleted
 * @param health health of the object
 * @param operated the pods that its operator creates; null = the agent knows of no such pods
 * @param issue why it is not healthy; null = unknown
 * @param addresses addresses at which users reach it; null = the object is not a load balancer, Ingress or Gateway
 * @param awaitsAddress whether it needs an address and has none
 * @param cronJob state of a CronJob; null = the object is not a CronJob
 */
public record ObjectView(
        ObjectRef ref,
        ObjectOwner owner,
        String stamp,
        boolean deleting,
        Health health,
        @Nullable OperatorManagedPods operated,
        @Nullable HealthIssue issue,
        @Nullable List<String> addresses,
        boolean awaitsAddress,
        @Nullable CronJobView cronJob) {
    /** Built-in kinds that are healthy as soon as they exist. */
    private static final Set<String> HEALTHY_ONCE_CREATED = ManifestKind.names(ManifestKind::isHealthyOnceCreated);

    /** Health of an object, in the terms of kstatus. */
    public enum Health {
        Current,
        InProgress,
        Failed
    }

    /**
     * Returns whether a component must wait for this object's status to become healthy, as for a volume claim or a
     * custom resource. False for built-in workloads, which are judged by their pods.
     */
    static boolean isWaitedFor(ObjectRef ref) {
        String group = ref.group();
        boolean foreign = group.contains(".") && !group.endsWith(".k8s.io");
        return foreign
                || !(HEALTHY_ONCE_CREATED.contains(ref.kind())
                        || ComponentConditionEvaluator.WORKLOADS.contains(ref.kind()));
    }

    public static boolean isCronJob(ObjectRef ref) {
        return ref.group().equals("batch") && ref.kind().equals("CronJob");
    }

    /**
     * Returns whether the object is an unbound volume claim, which may only be waiting for its first pod. Many storage
     * classes bind a claim only when a pod uses it.
     */
    boolean isClaimWithoutPod() {
        return health == Health.InProgress && !deleting && ref.kind().equals("PersistentVolumeClaim");
    }

    boolean isAt(String wantedStamp) {
        return stamp.equals(wantedStamp);
    }
}
