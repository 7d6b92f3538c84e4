package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.PodTermination;
import io.qonnect.agent.observe.StabilityPeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines from the kubelet's timestamps how long a pod's containers have been running without failure, and how
 * terminated containers ended.
 */
final class PodStabilityReader {
    private PodStabilityReader() {}

    /** Returns the {@link StabilityPeriod} of every running container except init containers, which end anyway. */
    static List<StabilityPeriod> of(JsonNode pod) {
        Instant ready = readySince(pod);
        return PodIssueDetector.containers(pod).stream()
                .filter(container -> container.isRunning() && (!container.init() || container.isSidecar()))
                .map(container -> of(container, ready))
                .toList();
    }

    private static StabilityPeriod of(PodContainer container, Instant ready) {
        boolean probed = container.spec().has("readinessProbe");
        Instant started = ContainerExitDescriber.time(container.status().at("/state/running/startedAt"));
        // use the later of the start time and the ready time: a busy kubelet that is slow to notice that a container
        // runs is equally slow to notice a crash
        Instant since = ready.isAfter(started) ? ready : started;
        JsonNode last = container.lastEnd();
        return last.isMissingNode()
                ? StabilityPeriod.ofFirst(since, probed)
                : new StabilityPeriod(
                        since,
                        probed,
                        endedWithNode(last) ? Duration.ZERO : ContainerExitDescriber.runTime(last),
                        ContainerExitDescriber.exitIssue(container, last, false));
    }

    /** Returns whether the runtime did not see a container end, as containerd reports it after a restart of the node. */
    private static boolean endedWithNode(JsonNode ended) {
        return ended.path("reason").asText().equals("Unknown");
    }

    private static Instant readySince(JsonNode pod) {
        for (JsonNode condition : pod.path("status").path("conditions")) {
            if (condition.path("type").asText().equals("Ready")
                    && condition.path("status").asText().equals("True")) {
                return ContainerExitDescriber.time(condition.path("lastTransitionTime"));
            }
        }
        return Instant.EPOCH;
    }

    /**
     * Returns how a pod ended; null = it has not. An evicted pod has a reason of its own and usually no container
     * status.
     */
    static @Nullable PodTermination end(JsonNode pod) {
        String phase = pod.path("status").path("phase").asText();
        boolean succeeded = phase.equals("Succeeded") || (!phase.equals("Failed") && PodContainer.hasSucceeded(pod));
        if (!succeeded && !phase.equals("Failed")) {
            return null;
        }
        Instant at = ContainerExitDescriber.time(pod.path("metadata").path("creationTimestamp"));
        Duration lived = Duration.ZERO;
        HealthIssue failure = null;
        for (PodContainer container : PodIssueDetector.containers(pod)) {
            JsonNode ended = container.status().path("state").path("terminated");
            Instant finished = ContainerExitDescriber.time(ended.path("finishedAt"));
            at = finished.isAfter(at) ? finished : at;
            Duration ran = ContainerExitDescriber.runTime(ended);
            lived = ran.compareTo(lived) > 0 ? ran : lived;
            if (ended.path("exitCode").asInt() != 0 && !container.isDone(ended)) {
                failure = HealthIssue.worse(failure, ContainerExitDescriber.exitIssue(container, ended, false));
            }
        }
        if (succeeded) {
            return new PodTermination(at, lived, null);
        }
        String reason = pod.path("status").path("reason").asText();
        if (!reason.isEmpty() || failure == null) {
            String name = pod.path("metadata").path("name").asText();
            String words = ContainerExitDescriber.abbreviate(
                    pod.path("status").path("message").asText());
            failure =
                    HealthIssue.temporary(reason.isEmpty() ? "PodFailed" : reason, "pod " + name + " failed: " + words);
        }
        return new PodTermination(at, lived, failure);
    }
}
