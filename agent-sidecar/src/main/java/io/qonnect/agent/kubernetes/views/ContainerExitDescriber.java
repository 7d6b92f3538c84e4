package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.problem.SafeText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;

/** Describes how containers ended, from the kubelet's status of a terminated container. */
public final class ContainerExitDescriber {
    private static final int MAX_LENGTH = 300;
    private static final int START_LENGTH = 60;
    private static final Map<Integer, String> SIGNALS = Map.of(
            1, "SIGHUP", 2, "SIGINT", 4, "SIGILL", 6, "SIGABRT", 7, "SIGBUS", 8, "SIGFPE", 9, "SIGKILL", 11, "SIGSEGV",
            13, "SIGPIPE", 15, "SIGTERM");

    /**
     * Matches the container runtime's error for a command that is not in the image, which no restart can fix. The error
     * for a missing mount directory must not match, as that directory may still be created.
     */
    private static final Pattern COMMAND_MISSING =
            Pattern.compile("exec: .*(no such file or directory|executable file not found)");

    private ContainerExitDescriber() {}

    /**
     * Describes why a container terminated: it ran out of memory, could not be started, or exited with a code.
     *
     * @param ended the {@code terminated} state from the container's status
     * @param lasting whether to report the failure as permanent
     */
    static HealthIssue exitIssue(PodContainer container, JsonNode ended, boolean lasting) {
        String reason = ended.path("reason").asText();
        String runtimeMessage = abbreviate(ended.path("message").asText());
        if (reason.equals("OOMKilled")) {
            return new HealthIssue(
                    reason,
                    container.text() + " was killed: " + memory(container) + " (OOMKilled)"
                            + terminationCountSuffix(container),
                    lasting,
                    false);
        }
        if (reason.equals("StartError") || reason.equals("ContainerCannotRun")) {
            return notStarted(container, runtimeMessage, lasting);
        }
        long seconds = runTime(ended).toSeconds();
        return new HealthIssue(
                "CrashLoopBackOff",
                container.text() + " ended with exit code " + code(ended) + " after " + seconds + " s"
                        + terminationCountSuffix(container) + (runtimeMessage.isEmpty() ? "" : ": " + runtimeMessage),
                lasting,
                false);
    }

    /**
     * Returns the issue of a container that cannot be started. The failure is permanent if {@code lasting} is true or
     * the container's command is not in the image.
     */
    static HealthIssue notStarted(PodContainer container, String runtimeMessage, boolean lasting) {
        return new HealthIssue(
                "StartError",
                container.text() + " cannot be started: " + abbreviate(runtimeMessage),
                lasting || COMMAND_MISSING.matcher(runtimeMessage).find(),
                false);
    }

    /**
     * Returns a message suffix with the number of times that a container has terminated; empty unless that number
     * exceeds one. The kubelet's restart count includes the last termination only after the container has started
     * again.
     */
    private static String terminationCountSuffix(PodContainer container) {
        int ends = container.status().path("restartCount").asInt() + (container.isRunning() ? 0 : 1);
        return ends > 1 ? ", " + ends + " times" : "";
    }

    private static String memory(PodContainer container) {
        String own = container.spec().at("/resources/limits/memory").asText();
        String limit = own.isEmpty()
                ? container.pod().at("/spec/resources/limits/memory").asText()
                : own;
        return limit.isEmpty()
                ? "its node had no memory left, and it has no limit"
                : "it used more memory than its limit of " + limit;
    }

    /**
     * Returns the exit code with the name of the signal. After a signal, the exit code is 128 plus the signal's number.
     */
    private static String code(JsonNode ended) {
        int code = ended.path("exitCode").asInt();
        int signal = ended.path("signal").asInt(code > 128 ? code - 128 : 0);
        String name = SIGNALS.get(signal);
        return code + (name == null ? "" : " (" + name + ")");
    }

    /** Returns how long the program ran; zero = unknown. */
    static Duration runTime(JsonNode ended) {
        Duration lived = Duration.between(time(ended.path("startedAt")), time(ended.path("finishedAt")));
        return lived.isNegative() || ended.path("startedAt").isMissingNode() ? Duration.ZERO : lived;
    }

    /** Parses a Kubernetes timestamp; returns the epoch if there is none. */
    public static Instant time(JsonNode text) {
        try {
            return text.isTextual() ? Instant.parse(text.textValue()) : Instant.EPOCH;
        } catch (DateTimeException none) {
            return Instant.EPOCH;
        }
    }

    /** Shortens a text by removing its middle, since the cause is usually at the beginning or the end. */
    public static String abbreviate(String text) {
        String line = SafeText.withoutColours(text).strip().replaceAll("\\s+", " ");
        return line.length() <= MAX_LENGTH
                ? line
                : line.substring(0, START_LENGTH)
                        + SecretValueRedactor.OMISSION
                        + line.substring(line.length() - MAX_LENGTH + START_LENGTH);
    }
}
