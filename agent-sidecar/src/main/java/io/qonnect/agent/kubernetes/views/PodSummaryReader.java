package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.observe.PodSummary;
import io.qonnect.kb.report.ContainerExit;
import io.qonnect.kb.report.PodReport;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads from a pod's status what {@code kubectl get pods} shows, and how the container that matters most has failed. */
final class PodSummaryReader {
    /** The kubelet's limit for a termination message. */
    private static final int MAX_MESSAGE_LENGTH = 4096;

    private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

    private final JsonNode pod;
    private final List<PodContainer> containers;

    private PodSummaryReader(JsonNode pod) {
        this.pod = pod;
        this.containers = PodIssueDetector.containers(pod);
    }

    static PodSummary of(JsonNode pod) {
        return new PodSummaryReader(pod).summary();
    }

    private PodSummary summary() {
        PodContainer subject = subject();
        JsonNode failure = subject == null ? MissingNode.getInstance() : lastFailure(subject);
        boolean several = pod.at("/spec/containers").size()
                        + pod.at("/spec/initContainers").size()
                > 1;
        long sidecars = pod.at("/spec/initContainers")
                .valueStream()
                .filter(spec -> spec.path("restartPolicy").asText().equals("Always"))
                .count();
        PodReport report = new PodReport(
                pod.at("/metadata/name").asText(),
                state(),
                (int) containers.stream()
                        .filter(one -> isReady(one) && (!one.init() || one.isSidecar()))
                        .count(),
                pod.at("/spec/containers").size() + (int) sidecars,
                containers.stream()
                        .mapToInt(one -> one.status().path("restartCount").asInt())
                        .sum(),
                pod.at("/spec/nodeName").textValue(),
                time(pod.at("/metadata/creationTimestamp")),
                false,
                subject != null && several ? subject.name() : null,
                subject == null || !hasRun(subject),
                null,
                null);
        if (subject == null || failure.isMissingNode()) {
            return new PodSummary(report, null, "");
        }
        ContainerExit exit = new ContainerExit(
                failure.path("exitCode").asInt(),
                failure.path("reason").asText("Error"),
                time(failure.path("finishedAt")),
                ended(subject).isMissingNode(),
                null);
        String words = failure.path("message").asText();
        ObjectNode wordless = failure.<ObjectNode>deepCopy().without("message");
        return new PodSummary(
                report.withExit(exit),
                ContainerExitDescriber.exitIssue(subject, wordless, false),
                words.substring(Math.max(0, words.length() - MAX_MESSAGE_LENGTH)));
    }

    /**
     * Returns the container whose log says most: one that fails now, else the init container that holds up the pod,
     * else one that is not ready, else the one that failed last, else kubectl's default. Null = none has a status yet.
     */
    private @Nullable PodContainer subject() {
        List<PodContainer> failed = containers.stream()
                .filter(one -> !lastFailure(one).isMissingNode())
                .toList();
        String preferred = pod.at("/metadata/annotations")
                .path(DEFAULT_CONTAINER)
                .asText(pod.at("/spec/containers/0/name").asText());
        return failed.stream()
                .filter(one -> !isReady(one))
                .findFirst()
                .or(this::unfinishedInit)
                .or(() -> containers.stream()
                        .filter(one -> !isReady(one) && ended(one).isMissingNode())
                        .findFirst())
                .or(() -> failed.stream()
                        .max(Comparator.comparing(one ->
                                ContainerExitDescriber.time(lastFailure(one).path("finishedAt")))))
                .or(() -> containers.stream()
                        .filter(one -> one.name().equals(preferred))
                        .findFirst())
                .or(() -> containers.stream().filter(one -> !one.init()).findFirst())
                .orElse(null);
    }

    /**
     * Returns the {@code terminated} state of a container's last failure; missing = it has not failed, or has since
     * done its work. A container that is stopped because its pod is deleted has not failed, whatever its exit code.
     */
    private JsonNode lastFailure(PodContainer container) {
        JsonNode ended = ended(container);
        JsonNode last = ended.isMissingNode() ? container.lastEnd() : ended;
        boolean stopped = !ended.isMissingNode() && isDeleted();
        return !last.isObject() || stopped || container.isDone(last) ? MissingNode.getInstance() : last;
    }

    private String state() {
        String phase = pod.at("/status/phase").asText("Pending");
        String reason = pod.at("/status/reason").asText();
        if (isDeleted() && !phase.equals("Succeeded") && !phase.equals("Failed")) {
            return "Terminating";
        }
        if (!reason.isEmpty()) {
            return reason;
        }
        Optional<PodContainer> init = unfinishedInit();
        if (init.isPresent()) {
            String why = whyNotRunning(init.get());
            return "Init:"
                    + (why.isEmpty() || why.equals("PodInitializing")
                            ? containers.indexOf(init.get()) + "/"
                                    + pod.at("/spec/initContainers").size()
                            : why);
        }
        return containers.stream()
                .filter(one -> !one.init() && !isDone(one))
                .map(PodSummaryReader::whyNotRunning)
                .filter(why -> !why.isEmpty())
                .findFirst()
                .orElse(phase.equals("Succeeded") || PodContainer.hasSucceeded(pod) ? PodReport.COMPLETED : phase);
    }

    /** Returns the init container for which the main containers wait. A sidecar only has to have started. */
    private Optional<PodContainer> unfinishedInit() {
        if (containers.stream().anyMatch(one -> !one.init() && hasRun(one))) {
            return Optional.empty();
        }
        return containers.stream()
                .filter(PodContainer::init)
                .filter(one -> one.isSidecar() ? !one.status().path("started").asBoolean() : !isDone(one))
                .findFirst();
    }

    private static String whyNotRunning(PodContainer container) {
        JsonNode ended = ended(container);
        return ended.isMissingNode()
                ? container.status().at("/state/waiting/reason").asText()
                : ended.path("reason")
                        .asText("ExitCode:" + ended.path("exitCode").asInt());
    }

    private boolean isDeleted() {
        return pod.path("metadata").has("deletionTimestamp");
    }

    private static boolean isDone(PodContainer container) {
        return !ended(container).isMissingNode() && container.isDone(ended(container));
    }

    private static boolean isReady(PodContainer container) {
        return container.isRunning() && container.status().path("ready").asBoolean();
    }

    private static boolean hasRun(PodContainer container) {
        return container.isRunning()
                || !ended(container).isMissingNode()
                || !container.lastEnd().isMissingNode();
    }

    private static JsonNode ended(PodContainer container) {
        return container.status().at("/state/terminated");
    }

    private static @Nullable Instant time(JsonNode text) {
        Instant time = ContainerExitDescriber.time(text);
        return time.equals(Instant.EPOCH) ? null : time;
    }
}
