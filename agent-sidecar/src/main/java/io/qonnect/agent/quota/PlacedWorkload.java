package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.WorkloadUsage;
import io.qonnect.demand.ApplicationDemand;
import io.qonnect.demand.ObjectDemand;
import io.qonnect.demand.QuotaAmount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The pods that one object was placed with.
 *
 * @param name the {@link WorkloadUsage#nameOf name} under which its pods count
 * @param pod the request of one pod as its template describes it, with the default requests of the namespace
 * @param pods the largest number of pods outside a roll-out
 * @param roomPods the further pods that a roll-out may start
 * @param reusesClaims whether a new pod gets the claims of the pod that it replaces, as in a StatefulSet
 */
record PlacedWorkload(String name, QuotaAmount pod, long pods, long roomPods, boolean reusesClaims) {
    /** The most that a pod may request above its template, for injected sidecars and the overhead of a runtime class. */
    static final QuotaAmount MAX_INJECTED = new QuotaAmount(0, 250, 256L << 20, 0, 0);

    /** Returns the objects that have pods. An object that several commands list counts once. */
    static List<PlacedWorkload> allOf(
            List<JsonNode> manifests, int nodes, int rolloutPercent, QuotaAmount defaultRequest) {
        Map<List<String>, JsonNode> byName = new HashMap<>();
        manifests.forEach(manifest -> byName.put(
                List.of(
                        manifest.path("kind").asText(),
                        manifest.at("/metadata/name").asText()),
                manifest));
        Map<String, PlacedWorkload> workloads = new TreeMap<>();
        for (ObjectDemand demand : ApplicationDemand.ofManifests(manifests)) {
            JsonNode manifest = Objects.requireNonNull(byName.get(List.of(demand.kind(), demand.name())));
            if (demand.pod().pods() > 0) {
                long pods = demand.scaling() == ObjectDemand.Scaling.PerNode
                        ? nodes
                        : Math.min(demand.pods(), Integer.MAX_VALUE);
                long room = pods == 0 ? 0 : Math.max(1, (pods * rolloutPercent + 99) / 100);
                QuotaAmount pod = withDefaults(demand.pod(), manifest, defaultRequest);
                PlacedWorkload workload = new PlacedWorkload(
                        WorkloadUsage.nameOf(ObjectRef.of(manifest)),
                        pod,
                        pods,
                        room,
                        !manifest.at("/spec/volumeClaimTemplates").isEmpty());
                workloads.merge(workload.name, workload, PlacedWorkload::maxWith);
            }
        }
        return List.copyOf(workloads.values());
    }

    private PlacedWorkload maxWith(PlacedWorkload other) {
        return new PlacedWorkload(
                name,
                pod.maxWith(other.pod),
                Math.max(pods, other.pods),
                Math.max(roomPods, other.roomPods),
                reusesClaims && other.reusesClaims);
    }

    private static QuotaAmount withDefaults(QuotaAmount pod, JsonNode manifest, QuotaAmount defaultRequest) {
        JsonNode owner = manifest.at("/spec/jobTemplate").isObject() ? manifest.at("/spec/jobTemplate") : manifest;
        JsonNode spec = owner.at("/spec/template/spec");
        return pod.plus(new QuotaAmount(
                0,
                defaultRequest.times(containersWithout(spec, "cpu")).cpuMillis(),
                defaultRequest.times(containersWithout(spec, "memory")).memoryBytes(),
                0,
                0));
    }

    /** Counts the containers that get a default request. A container with a limit requests that limit instead. */
    private static long containersWithout(JsonNode pod, String resource) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> pod.path(list).valueStream())
                .map(container -> container.path("resources"))
                .filter(resources -> !resources.path("requests").has(resource)
                        && !resources.path("limits").has(resource))
                .count();
    }

    /** Returns the request of one pod, with what admission has added to the pods that exist. */
    QuotaAmount podAsSeen(WorkloadUsage usage) {
        return pod.plus(usage.largestPod().minus(pod).minWith(MAX_INJECTED));
    }

    /** Returns the room for roll-outs. */
    QuotaAmount room(WorkloadUsage usage) {
        QuotaAmount room = podAsSeen(usage).times(roomPods);
        return reusesClaims ? PlacedClaims.without(room) : room;
    }

    /** Returns what the pods request that may exist and do not. Nobody knows yet what admission adds to them. */
    QuotaAmount lacking(WorkloadUsage usage) {
        return PlacedClaims.without(pod)
                .plus(MAX_INJECTED)
                .times(Math.max(0, pods + roomPods - usage.livePods().size()));
    }
}
