package io.qonnect.client.status.progress;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import java.util.List;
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
