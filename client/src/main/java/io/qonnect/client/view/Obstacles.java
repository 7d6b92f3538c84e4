package io.qonnect.client.view;

import io.qonnect.client.view.ComponentStatus.CopyStatus;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells the reasons in agents' reports that are part of a normal start from those that need somebody's help. */
public final class Obstacles {
    /** Reasons that a healthy start or roll-out does not have. */
    private static final Set<String> FAULTS = Set.of(
            "CrashLoopBackOff",
            "OOMKilled",
            "StartError",
            "ErrImagePull",
            "ImagePullBackOff",
            "ErrImageNeverPull",
            "InvalidImageName",
            "CreateContainerConfigError",
            "FailedCreate",
            "ReplicaSetCreateError",
            "DeploymentPaused");

    private Obstacles() {}

    /** Whether a copy that should serve is kept from becoming Available. */
    static boolean stalls(CopyStatus copy) {
        boolean wanted = copy.state() == CopyState.Preparing || copy.state() == CopyState.Serving;
        return wanted
                && copy.seen() != CopyCondition.Available
                && (copy.failed() || (copy.code() != null && FAULTS.contains(copy.code())));
    }

    /** Returns what the user has to do to end a wait; null = it goes on by itself. */
    public static @Nullable String advice(List<ComponentStatus> components) {
        return components.stream()
                .flatMap(component -> component.copies().stream())
                .filter(Obstacles::stalls)
                .findFirst()
                .map(Obstacles::advice)
                .orElse(null);
    }

    private static String advice(CopyStatus copy) {
        String there = "It does not go on by itself in " + copy.cluster() + ": ";
        return switch (String.valueOf(copy.code())) {
            case "NamespaceNotAllowed" ->
                there + "its operators must allow the namespace; see \"NamespaceNotAllowed\" in docs/runbook.md.";
            case "AlreadyExists" -> there + "remove or rename the object, or take it over with publish --adopt.";
            case "DeploymentPaused" -> there + "publish the Deployment without spec.paused.";
            default -> "It is retried, but in " + copy.cluster() + " it goes on only once that cause is removed.";
        };
    }
}
