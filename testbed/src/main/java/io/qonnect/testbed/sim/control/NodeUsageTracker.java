package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.GpuResources;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.ObjectChange;
import io.qonnect.testbed.sim.store.Store;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the resource requests of the pods on each node. Guarded by the store's lock. */
final class NodeUsageTracker {
    private static final String[] RESOURCES = {"cpu", "memory", "ephemeral-storage"};
    private static final int PODS = RESOURCES.length;
    /** The GPUs of all vendors are counted together. */
    private static final int GPUS = PODS + 1;

    private final Store store;
    private final Map<String, long[]> usedByNode = new HashMap<>();

    /** Starts listening to a store, which must not have any pods yet. */
    NodeUsageTracker(Store store) {
        this.store = store;
        store.addListener(this::onChange);
    }

    private void onChange(ObjectChange change) {
        if (change.after().kind().equals(KindRegistry.POD)) {
            count(change.before(), -1);
            count(change.deleted() ? null : change.after(), 1);
        }
    }

    /**
     * Adds a pod's resource requests to the total of its node, or subtracts them. Finished pods do not count, as in the
     * real scheduler.
     */
    private void count(@Nullable StoredObject pod, int sign) {
        String node = pod == null ? "" : pod.object().at("/spec/nodeName").asText();
        if (pod == null || node.isEmpty() || ObjectClient.isFinished(pod)) {
            return;
        }
        long[] used = usedByNode.computeIfAbsent(node, n -> new long[GPUS + 1]);
        for (int i = 0; i < RESOURCES.length; i++) {
            used[i] += sign * requested(pod.object().path("spec"), RESOURCES[i]);
        }
        used[PODS] += sign;
        used[GPUS] += sign * gpus(pod.object().path("spec"));
    }

    /** Returns the resources that a node lacks for a pod; empty = the pod fits. */
    List<String> lacks(StoredObject node, JsonNode podSpec) {
        JsonNode allocatable = node.object().at("/status/allocatable");
        long[] used = store.transaction(
                () -> usedByNode.getOrDefault(node.name(), new long[GPUS + 1]).clone());
        List<String> lacking = new ArrayList<>();
        for (int i = 0; i < RESOURCES.length; i++) {
            String resource = RESOURCES[i];
            long wanted = requested(podSpec, resource);
            if (wanted > 0 && used[i] + wanted > amount(allocatable.path(resource), resource)) {
                lacking.add("Insufficient " + resource);
            }
        }
        if (used[PODS] >= amount(allocatable.path("pods"), "pods")) {
            lacking.add("Too many pods");
        }
        long gpus = gpus(podSpec);
        if (gpus > 0 && used[GPUS] + gpus > GpuResources.count(allocatable)) {
            lacking.add("Insufficient gpu");
        }
        return lacking;
    }

    private static long gpus(JsonNode podSpec) {
        long sum = 0;
        for (JsonNode container : podSpec.path("containers")) {
            sum += GpuResources.count(container.at("/resources/limits"));
        }
        return sum;
    }

    private static long requested(JsonNode podSpec, String resource) {
        long running = 0;
        for (JsonNode container : podSpec.path("containers")) {
            running += request(container, resource);
        }
        long sidecars = 0;
        long starting = 0;
        for (JsonNode container : podSpec.path("initContainers")) {
            long own = request(container, resource);
            boolean sidecar = container.path("restartPolicy").asText().equals("Always");
            starting = Math.max(starting, sidecars + own);
            sidecars += sidecar ? own : 0;
        }
        return Math.max(running + sidecars, starting)
                + amount(podSpec.path("overhead").path(resource), resource);
    }

    private static long request(JsonNode container, String resource) {
        return amount(container.path("resources").path("requests").path(resource), resource);
    }

    private static long amount(JsonNode quantity, String resource) {
        String text = quantity.asText();
        return (resource.equals("cpu") ? KubernetesQuantityParser.millis(text) : KubernetesQuantityParser.units(text))
                .value()
                .orElse(0L);
    }
}
