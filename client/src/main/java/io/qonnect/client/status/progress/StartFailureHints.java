package io.qonnect.client.status.progress;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.kb.application.RolloutSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives advice for a component copy that will not start without manual action. */
public final class StartFailureHints {
    private StartFailureHints() {}

    /**
     * Returns advice for the first component that a fault keeps from becoming available, or null if there is no such
     * component.
     */
    public static @Nullable String advice(List<ComponentStatus> components) {
        return components.stream()
                .flatMap(component -> component.copies().stream())
                .filter(CopyStatus::stalls)
                .findFirst()
                .map(StartFailureHints::advice)
                .orElse(null);
    }

    /** Returns what a roll-out does about a copy that does not start; empty = the version does not go in waves. */
    public static Optional<String> consequence(RolloutStatus rollout) {
        return Optional.ofNullable(rollout.onFailure())
                .filter(any -> rollout.wave() > 0 && !rollout.isStalled())
                .map(onFailure ->
                        "A copy fails at its startDeadline, by default after 10 minutes. If its wave then fails, "
                                + (onFailure == RolloutSpec.OnFailure.Rollback
                                        ? "the version is rolled back."
                                        : "the roll-out halts."));
    }

    private static String advice(CopyStatus copy) {
        String stuckMessage = "It does not go on by itself in " + copy.cluster() + ": ";
        return switch (String.valueOf(copy.code())) {
            case "NamespaceNotAllowed" ->
                stuckMessage
                        + "its operators must allow the namespace; see \"NamespaceNotAllowed\" in docs/runbook.md.";
            case "AlreadyExists" -> stuckMessage + "remove or rename the object, or take it over with publish --adopt.";
            case "DeploymentPaused" -> stuckMessage + "publish the Deployment without spec.paused.";
            default -> "It is retried, but in " + copy.cluster() + " it goes on only once that cause is removed.";
        };
    }
}
