package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.List;
import java.util.Map;

/**
 * What the pods of one workload take of a quota.
 *
 * @param used the requests of its pods that have not ended, including those being deleted
 * @param livePods the requests of its pods that have not ended and are not being deleted, by name
 * @param largestPod for each resource, the largest request of one pod
 * @param owned whether the workload belongs to a component
 * @param starting whether its controller has not seen the newest command yet
 * @param changing whether pods of an earlier version may still run
 * @param refused the objects whose pods the quota refuses: the workload itself, or the runs of a CronJob
 */
public record WorkloadUsage(
        QuotaAmount used,
        Map<String, QuotaAmount> livePods,
        QuotaAmount largestPod,
        boolean owned,
        boolean starting,
        boolean changing,
        List<ObjectRef> refused) {
    public static final WorkloadUsage NONE =
            new WorkloadUsage(QuotaAmount.NONE, Map.of(), QuotaAmount.NONE, false, false, false, List.of());

    /** Returns the name under which the pods of an object count. The pods of a Pipe are those of its Integration. */
    public static String nameOf(ObjectRef object) {
        return isIntegration(object) ? nameOfIntegration(object.name()) : object.kind() + "/" + object.name();
    }

    static boolean isIntegration(ObjectRef object) {
        return ManifestKind.of(object.apiVersion(), object.kind())
                .filter(ManifestKind::isIntegration)
                .isPresent();
    }

    static String nameOfIntegration(String name) {
        return "Integration/" + name;
    }
}
