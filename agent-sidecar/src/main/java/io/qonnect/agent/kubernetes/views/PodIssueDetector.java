package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.kb.report.ComponentReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out why a pod does not start, from the status that its kubelet and the scheduler write. */
final class PodIssueDetector {
    /**
     * Waiting reasons of a container that is starting normally. Every other reason counts as a fault, so that reasons
     * added by newer kubelets are reported too.
     */
    private static final Set<String> NORMAL_WAITING = Set.of("", "ContainerCreating", "PodInitializing");

    /**
     * Waiting reasons of a container that a retry cannot resolve. The container needs a different image, or a cluster
     * that has the image.
     */
    private static final Set<String> PERMANENT_REASONS = Set.of("InvalidImageName", "ErrImageNeverPull");

    /**
     * Number of restarts after which a crash loop counts as a permanent failure. By then the program has had more than
     * two minutes for its dependencies to appear.
     */
    private static final int LASTING_RESTARTS = 5;

    /**
     * Matches the kubelet's message about a restart back-off of less than a minute. A short back-off shows that the
     * crashes began recently: after a container has run well for a while, the kubelet resets the back-off but not the
     * restart count.
     */
    private static final Pattern SHORT_BACK_OFF = Pattern.compile("^back-off [0-9]+s ");

    private PodIssueDetector() {}

    /** Returns the worst current issue; null = none is known. */
    static @Nullable HealthIssue of(JsonNode pod) {
        HealthIssue worst = containers(pod).stream()
                .map(container -> container.isRunning() ? previousFailure(container) : stopped(container))
                .reduce(unscheduled(pod), HealthIssue::worse);
        if (!isKeptByProxy(pod)) {
            return worst;
        }
        String kept = "pod " + pod.at("/metadata/name").asText()
                + " cannot end, because Istio's proxy still runs. Annotate its template with sidecar.istio.io/nativeSidecar: \"true\"";
        return HealthIssue.temporary(HealthIssue.PROXY_STILL_RUNS, kept).and(worst == null ? null : worst.message());
    }

    /** Whether all containers of a Job's pod have ended for good, except a proxy that is no native sidecar. */
    private static boolean isKeptByProxy(JsonNode pod) {
        List<String> unfinished = containers(pod).stream()
                .filter(container -> !container.init() && !container.hasEndedForGood())
                .map(PodContainer::name)
                .toList();
        return unfinished.equals(List.of("istio-proxy"))
                && pod.at("/status/containerStatuses").size() > 1;
    }

    /** Returns the containers that have a status; init containers come first, as they start first. */
    static List<PodContainer> containers(JsonNode pod) {
        List<PodContainer> containers = new ArrayList<>();
        for (JsonNode status : pod.path("status").path("initContainerStatuses")) {
            containers.add(new PodContainer(pod, status, true));
        }
        for (JsonNode status : pod.path("status").path("containerStatuses")) {
            containers.add(new PodContainer(pod, status, false));
        }
        return containers;
    }

    /**
     * Returns the last failure of a restarted init container. The failure still counts while the container runs again,
     * as the pod has made no progress since. {@link PodStabilityReader} handles restarts of other containers.
     */
    private static @Nullable HealthIssue previousFailure(PodContainer container) {
        JsonNode last = container.lastEnd();
        return container.init() && !container.isSidecar() && !last.isMissingNode()
                ? ContainerExitDescriber.exitIssue(container, last, false)
                : null;
    }

    private static @Nullable HealthIssue stopped(PodContainer container) {
        JsonNode ended = container.status().path("state").path("terminated");
        if (!ended.isMissingNode()) {
            return container.isDone(ended) ? null : ContainerExitDescriber.exitIssue(container, ended, false);
        }
        JsonNode waiting = container.status().path("state").path("waiting");
        String reason = waiting.path("reason").asText();
        String message = waiting.path("message").asText();
        if (NORMAL_WAITING.contains(reason)) {
            return null;
        }
        boolean lasting = PERMANENT_REASONS.contains(reason)
                || (container.status().path("restartCount").asInt() >= LASTING_RESTARTS
                        && !SHORT_BACK_OFF.matcher(message).find());
        if (reason.equals("RunContainerError")) {
            return ContainerExitDescriber.notStarted(container, message, lasting);
        }
        JsonNode last = container.lastEnd();
        return reason.equals("CrashLoopBackOff") && !last.isMissingNode()
                ? ContainerExitDescriber.exitIssue(container, last, lasting)
                : new HealthIssue(
                        reason,
                        (container.text() + ": " + reason + " " + ContainerExitDescriber.abbreviate(message)).strip(),
                        lasting,
                        false);
    }

    /**
     * Returns the scheduler's reason for not scheduling a pod, such as a lack of free nodes or an unbound volume claim.
     * This issue never counts as a permanent failure, as a new node may resolve it.
     */
    private static @Nullable HealthIssue unscheduled(JsonNode pod) {
        for (JsonNode condition : pod.path("status").path("conditions")) {
            if (condition.path("type").asText().equals("PodScheduled")
                    && condition.path("status").asText().equals("False")) {
                // the scheduler nominates a node while it waits for preempted pods to end
                return new HealthIssue(
                        condition.path("reason").asText(ComponentReport.UNSCHEDULABLE),
                        "pod " + pod.path("metadata").path("name").asText() + " waits for a node: "
                                + condition.path("message").asText(),
                        false,
                        !pod.at("/status/nominatedNodeName").asText().isEmpty());
            }
        }
        return null;
    }
}
