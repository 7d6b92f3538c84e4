package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;

/**
 * Drains and uncordons a node, as {@code kubectl drain --ignore-daemonsets --delete-emptydir-data} and
 * {@code kubectl uncordon} do.
 */
final class NodeDrainer {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int NOT_FOUND = 404;

    private final ClusterApiClient view;
    private final String node;

    NodeDrainer(ClusterApiClient view, String node) {
        this.view = view;
        this.node = node;
    }

    /** Evicts all pods as fast as their disruption budgets allow; returns when they are gone. */
    void run(Duration timeout) {
        setUnschedulable(true);
        long end = System.nanoTime() + timeout.toNanos();
        for (List<JsonNode> left = pods(); !left.isEmpty(); left = pods()) {
            if (System.nanoTime() - end > 0) {
                throw new TestbedException("node " + node + " of " + view.cluster() + " still has pods after "
                        + timeout.toSeconds() + " s, for example "
                        + left.get(0).at("/metadata/name").asText());
            }
            left.stream()
                    .filter(pod -> pod.at("/metadata/deletionTimestamp").isMissingNode())
                    .forEach(this::evict);
            pause();
        }
    }

    void undo() {
        setUnschedulable(false);
    }

    private void setUnschedulable(boolean unschedulable) {
        ObjectNode change = Json.mapper().createObjectNode();
        change.putObject("spec").put("unschedulable", unschedulable);
        view.patch(ApiResource.NODES, null, node, change);
    }

    private List<JsonNode> pods() {
        return view.list(ApiResource.PODS, null, null).stream()
                .filter(pod -> pod.at("/spec/nodeName").asText().equals(node))
                .filter(pod -> StreamSupport.stream(
                                pod.at("/metadata/ownerReferences").spliterator(), false)
                        .noneMatch(owner -> owner.path("kind").asText().equals("DaemonSet")))
                .toList();
    }

    private void evict(JsonNode pod) {
        String name = pod.at("/metadata/name").asText();
        String namespace = pod.at("/metadata/namespace").asText();
        ObjectNode eviction = Json.mapper().createObjectNode();
        eviction.put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata").put("name", name).put("namespace", namespace);
        try {
            view.create(new ApiResource("v1", "pods/" + name + "/eviction"), namespace, eviction);
        } catch (ApiErrorResponseException refused) {
            // 429: a disruption budget does not allow the eviction yet; 404: the pod is gone already
            if (refused.status() != TOO_MANY_REQUESTS && refused.status() != NOT_FOUND) {
                throw refused;
            }
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(200);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while draining a node", interrupted);
        }
    }
}
