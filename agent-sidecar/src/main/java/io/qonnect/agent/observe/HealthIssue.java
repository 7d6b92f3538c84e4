package io.qonnect.agent.observe;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reason why an object is not available yet.
 *
 * @param reason CamelCase code from Kubernetes, such as {@code CrashLoopBackOff}
 * @param message one sentence
 * @param lasting whether the failure is permanent, so that waiting will not help
 * @param pausing whether this is a normal wait, which pauses the component's deadline for becoming available: an image
 *     is being pulled, a node is being added, or a person has paused the rollout
 */
public record HealthIssue(String reason, String message, boolean lasting, boolean pausing) {
    /** Reasons with which the kubelet reports a failed image pull. */
    public static final Set<String> FAILED_PULL = Set.of("ErrImagePull", "ImagePullBackOff");

    public static final String PROXY_STILL_RUNS = "ProxyStillRuns";

    public static HealthIssue lasting(String reason, String message) {
        return new HealthIssue(reason, message, true, false);
    }

    public static HealthIssue temporary(String reason, String message) {
        return new HealthIssue(reason, message, false, false);
    }

    /** Creates an issue that describes a normal wait rather than a fault. */
    public static HealthIssue pausing(String reason, String message) {
        return new HealthIssue(reason, message, false, true);
    }

    /** Returns the issue with the remedy, if pod security has refused Istio's privileged init container. */
    HealthIssue withRemedy() {
        return message.contains("PodSecurity") && message.contains("istio-init")
                ? and("install Istio's CNI plugin in this cluster, which replaces istio-init")
                : this;
    }

    /** Returns the issue with an addition to its message. */
    public HealthIssue and(@Nullable String more) {
        return more == null || message.contains(more)
                ? this
                : new HealthIssue(reason, message + "; " + more, lasting, pausing);
    }

    /**
     * Returns the worse of two issues. A permanent failure is worse than a temporary one, and a temporary issue is
     * worse than a normal wait. If both are equally bad, returns the first.
     */
    public static @Nullable HealthIssue worse(@Nullable HealthIssue first, @Nullable HealthIssue second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        return second.rank() > first.rank() ? second : first;
    }

    private int rank() {
        return pausing ? 0 : lasting ? 2 : 1;
    }
}
