package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Selects the unhealthy objects of applications whose Events may contain more detail than their status. For each
 * controller only the first few pods are included.
 */
public final class UnhealthyObjectFinder {
    private static final int MAX_PODS_PER_CONTROLLER = 2;

    private UnhealthyObjectFinder() {}

    /** Returns the unhealthy objects with their owners. */
    public static Map<ObjectRef, ObjectOwner> of(ObservedCluster observed) {
        Map<ObjectRef, ObjectOwner> unclear = new LinkedHashMap<>();
        Map<String, Integer> reportedCounts = new HashMap<>();
        observed.ownPods()
                .filter(pod -> pod.live() && pod.isUnhealthy(observed.now(), observed.minStability()))
                .forEach(pod -> {
                    String controller = pod.owner().text() + "/" + pod.controller();
                    if (reportedCounts.merge(controller, 1, Integer::sum) <= MAX_PODS_PER_CONTROLLER) {
                        unclear.put(pod.ref(), pod.owner());
                        if (!pod.bound()) {
                            pod.claims().forEach(name -> unclear.put(claim(pod, name), pod.owner()));
                        }
                    }
                });
        observed.workloads()
                .filter(w -> !w.deleting() && !w.complete() && w.total() < w.wanted())
                .forEach(w -> unclear.put(w.ref(), w.owner()));
        observed.objects()
                .filter(object -> object.isClaimWithoutPod()
                        && !object.owner().application().isEmpty())
                .forEach(object -> unclear.put(object.ref(), object.owner()));
        return unclear;
    }

    static ObjectRef claim(PodView pod, String name) {
        return new ObjectRef("v1", "PersistentVolumeClaim", pod.owner().namespace(), name);
    }
}
