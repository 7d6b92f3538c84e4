package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.client.text.DisplayFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what the workloads of a release still wait for. */
final class RolloutCheck {
    private static final Set<String> PULL_FAILURES =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");

    /** Why a workload is not ready. */
    enum Cause {
        Starting,
        NoNode,
        NoImage,
        Refused,
        NotReady
    }

    /** An unfinished workload. {@code pod} is empty if none has a log. */
    record Wait(String workload, Cause cause, String detail, String pod) {
        String sentence() {
            return workload + " " + DisplayFormatter.plain(detail);
        }
    }

    private RolloutCheck() {}

    static List<Wait> waits(List<JsonNode> objects) {
        return objects.stream()
                .filter(object -> !isDone(object))
                .map(workload -> waitOf(workload, objects))
                .toList();
    }

    /** Returns the unready pods of a StatefulSet's earlier revision. Kubernetes waits for them to become ready before it replaces them. */
    static List<JsonNode> stuckPods(List<JsonNode> objects) {
        return objects.stream()
                .filter(set -> is(set, "StatefulSet") && isObserved(set))
                .flatMap(set -> podsOf(set, objects)
                        .filter(pod -> condition(pod, "Ready", "True").isEmpty()
                                && !pod.at("/metadata/labels/controller-revision-hash")
                                        .equals(set.at("/status/updateRevision"))))
                .toList();
    }

    static boolean hasFailed(JsonNode job) {
        return condition(job, "Failed", "True").isPresent();
    }

    private static boolean isDone(JsonNode object) {
        if (is(object, "Job")) {
            return object.at("/status/succeeded").asInt() > 0;
        }
        return is(object, "Pod")
                || (isObserved(object)
                        && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                                .allMatch(count ->
                                        object.path("status").path(count).asInt()
                                                == object.at("/spec/replicas").asInt()));
    }

    private static boolean isObserved(JsonNode workload) {
        return workload.at("/status/observedGeneration").asLong()
                >= workload.at("/metadata/generation").asLong();
    }

    private static Wait waitOf(JsonNode workload, List<JsonNode> objects) {
        String name = workload.at("/metadata/name").asText();
        JsonNode pod = podsOf(workload, objects)
                .max(Comparator.comparing(
                        one -> one.at("/metadata/creationTimestamp").asText()))
                .orElse(MissingNode.getInstance());
        String podName = pod.at("/metadata/name").asText();
        JsonNode container = pod.at("/status/containerStatuses/0");
        String reason = container.at("/state/waiting/reason").asText();
        if (PULL_FAILURES.contains(reason)) {
            return new Wait(
                    name,
                    Cause.NoImage,
                    "cannot pull " + container.path("image").asText() + ": "
                            + container.at("/state/waiting/message").asText(reason),
                    "");
        }
        boolean hasRun = container.at("/state/running").isObject()
                || container.path("restartCount").asInt() > 0;
        return condition(workload, "ReplicaFailure", "True")
                .or(() -> condition(workload, "Failed", "True"))
                .map(message -> new Wait(name, Cause.Refused, "has failed: " + message, podName))
                .or(() -> condition(pod, "PodScheduled", "False")
                        .map(message -> new Wait(name, Cause.NoNode, "waits for a node: " + message, "")))
                .orElse(
                        hasRun
                                ? new Wait(name, Cause.NotReady, "runs, and is not ready", podName)
                                : new Wait(name, Cause.Starting, "starts", ""));
    }

    private static Stream<JsonNode> podsOf(JsonNode workload, List<JsonNode> objects) {
        return objects.stream()
                .filter(pod -> is(pod, "Pod")
                        && !pod.path("metadata").has("deletionTimestamp")
                        && workload.at("/spec/selector/matchLabels")
                                .propertyStream()
                                .allMatch(label -> label.getValue()
                                        .equals(pod.at("/metadata/labels").path(label.getKey()))));
    }

    private static boolean is(JsonNode object, String kind) {
        return object.path("kind").asText().equals(kind);
    }

    /** Returns the message of a condition; empty = the object does not have that condition. */
    static Optional<String> condition(JsonNode object, String type, String status) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type)
                        && one.path("status").asText().equals(status))
                .map(one -> one.path("message").asText())
                .findFirst();
    }
}
