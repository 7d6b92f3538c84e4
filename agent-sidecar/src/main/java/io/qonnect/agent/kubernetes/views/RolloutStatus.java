package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.observe.WorkloadView;

/**
 * Progress of a workload's rollout, counted by the rules of its kind as kubectl rollout status and kstatus do.
 *
 * @param wanted number of pods wanted now
 * @param total number of existing pods of any revision
 * @param updated number of pods that have the revision they should get
 * @param ready number of ready pods
 * @param available number of available pods
 */
record RolloutStatus(int wanted, int total, int updated, int ready, int available) {
    static RolloutStatus of(JsonNode object, String kind) {
        JsonNode spec = object.path("spec");
        JsonNode status = object.path("status");
        return switch (kind) {
            case "DaemonSet" -> daemonSet(spec, status);
            case "Job" -> job(spec, status);
            case "StatefulSet" -> statefulSet(spec, status);
            default ->
                new RolloutStatus(
                        spec.path("replicas").asInt(1),
                        count(status, "replicas"),
                        count(status, "updatedReplicas"),
                        count(status, "readyReplicas"),
                        count(status, "availableReplicas"));
        };
    }

    /**
     * Returns the rollout status of a StatefulSet. Pods that are meant to keep their old revision count as updated.
     * These are the pods below the partition or, with the OnDelete strategy, all pods until somebody deletes them.
     */
    private static RolloutStatus statefulSet(JsonNode spec, JsonNode status) {
        int wanted = spec.path("replicas").asInt(1);
        int total = count(status, "replicas");
        JsonNode strategy = spec.path("updateStrategy");
        int partition = strategy.path("rollingUpdate").path("partition").asInt(0);
        int expectedReplicas = Math.min(total, count(status, "updatedReplicas") + partition);
        int updated = isOnDelete(strategy) ? total : expectedReplicas;
        return new RolloutStatus(
                wanted, total, updated, count(status, "readyReplicas"), count(status, "availableReplicas"));
    }

    private static RolloutStatus daemonSet(JsonNode spec, JsonNode status) {
        int total = count(status, "currentNumberScheduled");
        int updated = isOnDelete(spec.path("updateStrategy")) ? total : count(status, "updatedNumberScheduled");
        return new RolloutStatus(
                count(status, "desiredNumberScheduled"),
                total,
                updated,
                count(status, "numberReady"),
                count(status, "numberAvailable"));
    }

    /**
     * Counts the pods of a Job. A Job wants no more pods than it has completions left, and none while it is suspended.
     * A Job without a number of completions starts no new pod once one has succeeded.
     */
    private static RolloutStatus job(JsonNode spec, JsonNode status) {
        int parallel = spec.path("parallelism").asInt(1);
        int active = count(status, "active");
        int succeeded = count(status, "succeeded");
        int open = succeeded > 0 ? active : parallel;
        int left = spec.has("completions") ? spec.path("completions").asInt() - succeeded : open;
        int wanted = spec.path("suspend").asBoolean() ? 0 : Math.max(0, Math.min(parallel, left));
        return new RolloutStatus(wanted, active, active, count(status, "ready"), count(status, "ready"));
    }

    static WorkloadView.Stage stage(JsonNode object, String kind) {
        JsonNode spec = object.path("spec");
        JsonNode status = object.path("status");
        if (kind.equals("Job")) {
            if (count(status, "succeeded") > 0
                    || !status.at("/uncountedTerminatedPods/succeeded").isEmpty()) {
                return WorkloadView.Stage.PartlyDone;
            }
            return spec.path("suspend").asBoolean() || spec.path("parallelism").asInt(1) == 0
                    ? WorkloadView.Stage.Suspended
                    : WorkloadView.Stage.Normal;
        }
        return keepsOldPods(spec, status, kind) ? WorkloadView.Stage.PartialRollout : WorkloadView.Stage.Normal;
    }

    /** Returns whether the update strategy keeps pods at an earlier revision. A partition does so also while such a pod is missing. */
    private static boolean keepsOldPods(JsonNode spec, JsonNode status, String kind) {
        JsonNode strategy = spec.path("updateStrategy");
        if (isOnDelete(strategy)) {
            return kind.equals("DaemonSet")
                    ? count(status, "updatedNumberScheduled") < count(status, "currentNumberScheduled")
                    : count(status, "updatedReplicas") < count(status, "replicas");
        }
        return strategy.at("/rollingUpdate/partition").asInt() > 0
                && spec.path("replicas").asInt(1) > 0
                && !status.path("currentRevision").equals(status.path("updateRevision"));
    }

    private static boolean isOnDelete(JsonNode strategy) {
        return strategy.path("type").asText().equals("OnDelete");
    }

    private static int count(JsonNode status, String field) {
        return status.path(field).asInt();
    }
}
