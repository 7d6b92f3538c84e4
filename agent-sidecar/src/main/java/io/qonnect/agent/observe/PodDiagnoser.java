package io.qonnect.agent.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why a pod is not available, from its status and from Events. Only Events contain the output of a probe, or
 * say that a volume cannot be mounted or that an image is being pulled.
 */
final class PodDiagnoser {
    /** Time after which an autoscaler gives up on a new node. */
    private static final Duration NODE_TIMEOUT = Duration.ofMinutes(15);

    /** Event reasons with which the Cluster Autoscaler and Karpenter report that they are adding a node for a pod. */
    private static final Set<String> NODE_IS_ADDED = Set.of("TriggeredScaleUp", "Nominated");

    /** Matches the scheduler's messages about volume claims, which do not name the claims. */
    private static final Pattern VOLUME_MESSAGE = Pattern.compile("(?i)persistent ?volume|storageclass");

    private static final Pattern ERROR_CODE = Pattern.compile("Error: ([A-Z][A-Za-z]+)");

    private PodDiagnoser() {}

    /**
     * Returns why a pod is not available; null = unknown.
     *
     * @param before result of the pod of the same workload that ended last; null = none has ended
     */
    static @Nullable HealthIssue of(PodView pod, @Nullable PodTermination before, ObservedCluster observed) {
        Instant now = observed.now();
        List<EventMessage> events = observed.eventsFor(pod.ref());
        HealthIssue own = pod.issue();
        if (own != null) {
            return pod.bound() ? withEvents(own, events) : unscheduled(own, pod, events, observed);
        }
        if (pod.isReadyAndStable(before, now, observed.minStability())) {
            return null;
        }
        HealthIssue crashIssue = pod.trials(before).stream()
                .filter(trial -> trial.endsAt(observed.minStability()).isAfter(now))
                .map(StabilityPeriod::death)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (crashIssue != null) {
            return withEvents(crashIssue, events);
        }
        return pod.ready() ? null : pod.runs() ? unready(pod, events) : starting(pod, events);
    }

    /**
     * Adds details from Events to a pod's issue. For a failed image pull, adds the registry's error, which the pod's
     * status does not always contain. For a restart, adds the failed probe that caused the restart.
     */
    static HealthIssue withEvents(HealthIssue own, List<EventMessage> events) {
        if (own.reason().equals("ImagePullBackOff")) {
            // newer kubelets include the registry's error in the status
            return own.message().contains("ErrImagePull:") ? own : own.and(message(events, "Failed", "Failed to pull"));
        }
        if (own.reason().equals(HealthIssue.PROXY_STILL_RUNS)) {
            return own;
        }
        String killer = message(events, "Unhealthy", "Liveness");
        return own.and(killer == null ? message(events, "Unhealthy", "Startup") : killer);
    }

    private static @Nullable HealthIssue unready(PodView pod, List<EventMessage> events) {
        return events.stream()
                .filter(event -> event.warning() && !event.reason().startsWith("Failed"))
                .findFirst()
                .map(event -> issue(pod, event))
                .orElse(null);
    }

    /**
     * Returns the issue of a pod that is starting. The newest Event shows which step of the start the pod has reached.
     */
    private static @Nullable HealthIssue starting(PodView pod, List<EventMessage> events) {
        EventMessage last = events.isEmpty() ? null : events.get(0);
        if (last != null && last.reason().equals("Pulling")) {
            return HealthIssue.pausing("Pulling", "pod " + pod.name() + ": " + last.message());
        }
        if (last == null || !last.warning()) {
            return null;
        }
        String image = last.reason().equals("Failed") ? message(events, "Failed", "Failed to pull") : null;
        return image == null
                ? issue(pod, last)
                : HealthIssue.temporary("ErrImagePull", "pod " + pod.name() + ": " + image);
    }

    private static HealthIssue unscheduled(
            HealthIssue own, PodView pod, List<EventMessage> events, ObservedCluster observed) {
        HealthIssue named = VOLUME_MESSAGE.matcher(own.message()).find() ? own.and(claims(pod, observed)) : own;
        EventMessage scaler = events.stream()
                .filter(event ->
                        NODE_IS_ADDED.contains(event.reason()) || event.reason().equals("NotTriggerScaleUp"))
                .findFirst()
                .orElse(null);
        if (scaler == null) {
            return named;
        }
        boolean nodeExpected = NODE_IS_ADDED.contains(scaler.reason())
                && scaler.at().plus(NODE_TIMEOUT).isAfter(observed.now());
        HealthIssue detailedIssue = named.and(scaler.message());
        return nodeExpected ? HealthIssue.pausing(detailedIssue.reason(), detailedIssue.message()) : detailedIssue;
    }

    /** Returns the volume claims that the pod may be waiting for, each with its newest Event. */
    private static @Nullable String claims(PodView pod, ObservedCluster observed) {
        return pod.claims().isEmpty()
                ? null
                : pod.claims().stream()
                        .map(name -> observed.eventsFor(UnhealthyObjectFinder.claim(pod, name)).stream()
                                .findFirst()
                                .map(event -> "PVC " + name + ": " + event.message())
                                .orElse("PVC " + name))
                        .collect(Collectors.joining("; "));
    }

    private static @Nullable String message(List<EventMessage> events, String reason, String start) {
        return events.stream()
                .filter(event ->
                        event.reason().equals(reason) && event.message().startsWith(start))
                .findFirst()
                .map(EventMessage::message)
                .orElse(null);
    }

    /**
     * Returns the issue for an Event. For Events named Failed, the kubelet puts the specific code, such as
     * ErrImageNeverPull, into the message.
     */
    private static HealthIssue issue(PodView pod, EventMessage event) {
        Matcher code = ERROR_CODE.matcher(event.message());
        String reason = event.reason().equals("Failed") && code.matches() ? code.group(1) : event.reason();
        return HealthIssue.temporary(reason, "pod " + pod.name() + ": " + event.message());
    }
}
