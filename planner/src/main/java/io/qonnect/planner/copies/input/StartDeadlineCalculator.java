package io.qonnect.planner.copies.input;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.ComponentReport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Determines how long a copy may take to become Available: the value in the wish, else the longest
 * progressDeadlineSeconds of its manifests, else the default.
 */
final class StartDeadlineCalculator {
    /**
     * Maximum length of a pause of the start deadline: one hour. An hour is enough to pull an image of 1 GB at 2.5
     * Mbit/s, to finish any Camel K build, or to add a node. A longer wait indicates a hang, and another cluster may do
     * better.
     */
    private static final long MAX_PAUSE_NANOS = 3_600_000_000_000L;

    /** Reason code of a paused Deployment. Only a user can resume it, so its start deadline is paused without limit. */
    private static final String PAUSED_DEPLOYMENT = "DeploymentPaused";

    /** Matches the messages with which the API server refuses a pod, as for a quota, a LimitRange or a webhook. */
    private static final Pattern PODS_REFUSED = Pattern.compile(
            "\" is (forbidden|invalid): |exceeded quota|failed quota|violates PodSecurity|denied (the )?request");

    /**
     * Divisor that shortens the deadline of a copy whose pods the API server rejects: the copy gets a quarter of
     * {@link CopyLimits#progressDeadline}. That leaves time for terminating pods to free their quota.
     */
    private static final int REFUSAL_PART = 4;

    private StartDeadlineCalculator() {}

    /**
     * Returns the shortened start deadline of a new copy whose pods the cluster rejects; Long.MAX_VALUE = the pods are
     * not rejected. The deadline is short because such a rejection rarely ends by itself, and another cluster may accept the pods. Neither holds for the quota of a tenant.
     */
    static long ofRefused(Copy copy, ObservedCopy observed, CopyLimits limits) {
        boolean refused = copy.state() == CopyState.Preparing
                && !ComponentReport.TENANT_QUOTA.equals(observed.reason())
                && observed.text() != null
                && PODS_REFUSED.matcher(observed.text()).find();
        return refused ? limits.progressDeadline() / REFUSAL_PART : Long.MAX_VALUE;
    }

    /**
     * Returns how long the component may take to start, in nanoseconds; Long.MAX_VALUE if it has a paused Deployment.
     *
     * @param usual the default, used if neither the component nor its manifests set a deadline
     */
    static long of(@Nullable ComponentSpec component, long usual) {
        if (component == null) {
            return usual;
        }
        if (component.manifests().stream().anyMatch(StartDeadlineCalculator::isPaused)) {
            return Long.MAX_VALUE;
        }
        Integer desired = component.startDeadlineSeconds();
        long longest = component.manifests().stream()
                .mapToLong(m -> m.path("spec").path("progressDeadlineSeconds").asLong())
                .max()
                .orElse(0);
        long seconds = desired == null ? longest : desired;
        return seconds > 0 ? seconds * 1_000_000_000L : usual;
    }

    private static boolean isPaused(JsonNode manifest) {
        return manifest.path("kind").asText().equals("Deployment")
                && manifest.path("spec").path("paused").asBoolean();
    }

    /**
     * Returns the nanoseconds to add to the start deadline for pauses, such as image pulls. A pause that has not ended
     * counts with its maximum length.
     */
    static long pauses(ObservedCopy observed) {
        long over = observed.history().paused();
        if (observed.history().pausedSince() == null) {
            return over;
        }
        return PAUSED_DEPLOYMENT.equals(observed.reason()) ? Long.MAX_VALUE : over + MAX_PAUSE_NANOS;
    }
}
