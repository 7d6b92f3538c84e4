package io.qonnect.agent.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.KubernetesQuantityParser;

/**
 * Computes the resources that the scheduler counts for a live pod, like {@code PodRequests} in Kubernetes'
 * component-helpers. The result is the pod overhead plus the larger of two sums: the requests of all containers and
 * sidecars, or the requests of the largest init container and the sidecars started before it.
 *
 * <p>Pod-level requests replace those of the containers. The API server has already derived missing requests from
 * limits. A container that is being resized counts with the largest of its requested, allocated and current resources.
 */
public final class PodResourceCalculator {
    private final JsonNode spec;
    private final JsonNode status;

    private PodResourceCalculator(JsonNode pod) {
        this.spec = pod.path("spec");
        this.status = pod.path("status");
    }

    /** Returns the request of a pod or of a pod template. */
    public static Resources of(JsonNode pod) {
        return new PodResourceCalculator(pod).sum();
    }

    private Resources sum() {
        Resources running = Resources.ZERO;
        for (JsonNode container : spec.path("containers")) {
            running = running.plus(requests(container, "containerStatuses"));
        }
        Resources sidecars = Resources.ZERO;
        Resources starting = Resources.ZERO;
        for (JsonNode container : spec.path("initContainers")) {
            Resources own = requests(container, "initContainerStatuses");
            if (container.path("restartPolicy").asText().equals("Always")) {
                sidecars = sidecars.plus(own);
                starting = larger(starting, sidecars);
            } else {
                starting = larger(starting, sidecars.plus(own));
            }
        }
        Resources all = podLevel(larger(running.plus(sidecars), starting)).plus(amounts(spec.path("overhead")));
        return new Resources(all.cpuMillis(), all.memoryBytes(), all.storageBytes(), 1);
    }

    /** Replaces the requests of the containers by the pod-level requests, if there are any. */
    private Resources podLevel(Resources containers) {
        JsonNode requests = spec.path("resources").path("requests");
        Resources whole = effective(requests, status);
        return new Resources(
                requests.has("cpu") ? whole.cpuMillis() : containers.cpuMillis(),
                requests.has("memory") ? whole.memoryBytes() : containers.memoryBytes(),
                containers.storageBytes(),
                0);
    }

    private Resources requests(JsonNode container, String statuses) {
        JsonNode own = MissingNode.getInstance();
        for (JsonNode candidate : status.path(statuses)) {
            own = candidate.path("name").equals(container.path("name")) ? candidate : own;
        }
        return effective(container.path("resources").path("requests"), own);
    }

    /**
     * Returns the resources that count for a container during an in-place resize. The new request is ignored if the
     * resize is infeasible, as the pod then keeps its current resources.
     */
    private Resources effective(JsonNode requested, JsonNode now) {
        JsonNode has = now.path("resources").path("requests");
        if (has.isMissingNode()) {
            return amounts(requested);
        }
        Resources granted = larger(amounts(has), amounts(now.path("allocatedResources")));
        return isInfeasible() ? granted : larger(amounts(requested), granted);
    }

    private boolean isInfeasible() {
        boolean infeasible = status.path("resize").asText().equals("Infeasible");
        for (JsonNode condition : status.path("conditions")) {
            infeasible |= condition.path("type").asText().equals("PodResizePending")
                    && condition.path("reason").asText().equals("Infeasible");
        }
        return infeasible;
    }

    /**
     * Returns CPU, memory, ephemeral storage and pods of a map of quantities. Missing or invalid quantities count as 0.
     */
    public static Resources amounts(JsonNode map) {
        return new Resources(
                KubernetesQuantityParser.millis(map.path("cpu").asText())
                        .value()
                        .orElse(0L),
                units(map, "memory"),
                units(map, "ephemeral-storage"),
                units(map, "pods"));
    }

    private static long units(JsonNode map, String name) {
        return KubernetesQuantityParser.units(map.path(name).asText()).value().orElse(0L);
    }

    private static Resources larger(Resources a, Resources b) {
        return new Resources(
                Math.max(a.cpuMillis(), b.cpuMillis()),
                Math.max(a.memoryBytes(), b.memoryBytes()),
                Math.max(a.storageBytes(), b.storageBytes()),
                0);
    }
}
