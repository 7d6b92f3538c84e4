package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Set;

/**
 * A container of a pod.
 *
 * @param pod the pod
 * @param status the kubelet's status of the container
 * @param init whether it is an init container; one with {@code restartPolicy: Always} is a sidecar
 */
record PodContainer(JsonNode pod, JsonNode status, boolean init) {
    /** Returns the name of the container for messages. */
    String text() {
        return (init && !isSidecar() ? "init container " : "container ") + name() + " of pod "
                + pod.path("metadata").path("name").asText();
    }

    String name() {
        return status.path("name").asText();
    }

    /** Returns the container's part of the pod spec. */
    JsonNode spec() {
        for (JsonNode container : pod.path("spec").path(init ? "initContainers" : "containers")) {
            if (container.path("name").asText().equals(name())) {
                return container;
            }
        }
        return MissingNode.getInstance();
    }

    boolean isSidecar() {
        return init && spec().path("restartPolicy").asText().equals("Always");
    }

    boolean isRunning() {
        return status.path("state").has("running");
    }

    /** Returns how the container ended before its last restart; missing = it was not restarted. */
    JsonNode lastEnd() {
        return status.path("lastState").path("terminated");
    }

    /**
     * Returns whether the container has ended as expected: init containers and Jobs end when their work is done, all
     * others must keep running. The kubelet stops a sidecar when the pod ends, with whatever exit code.
     */
    boolean isDone(JsonNode ended) {
        if (isSidecar() && (pod.path("metadata").has("deletionTimestamp") || hasPodEnded())) {
            return true;
        }
        boolean runsOn = init
                ? isSidecar()
                : pod.path("spec").path("restartPolicy").asText("Always").equals("Always");
        return ended.path("exitCode").asInt() == 0 && !runsOn;
    }

    /** Returns whether every main container has ended and is not restarted. */
    private boolean hasPodEnded() {
        return hasSucceeded(pod)
                || Set.of("Succeeded", "Failed")
                        .contains(pod.at("/status/phase").asText());
    }

    /** Returns whether all main containers of a Job's pod have succeeded. The pod's phase says so only a moment later. */
    static boolean hasSucceeded(JsonNode pod) {
        JsonNode statuses = pod.at("/status/containerStatuses");
        return !statuses.isEmpty()
                && !pod.at("/spec/restartPolicy").asText("Always").equals("Always")
                && statuses.valueStream()
                        .allMatch(status ->
                                status.at("/state/terminated/exitCode").asInt(-1) == 0);
    }

    /** Whether the container has ended, and the kubelet will not restart it. */
    boolean hasEndedForGood() {
        JsonNode ended = status.at("/state/terminated");
        return !ended.isMissingNode()
                && (isDone(ended) || pod.at("/spec/restartPolicy").asText().equals("Never"));
    }
}
