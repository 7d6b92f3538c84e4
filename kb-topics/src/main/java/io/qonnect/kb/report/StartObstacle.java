package io.qonnect.kb.report;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The ways in which a cluster can keep a pod from running, as an agent's report shows them. The program's own failures are not among them. */
public enum StartObstacle {
    /** The nodes would hold up any version, as when they are cordoned or their disks are full. */
    Nodes,
    /** The pod needs something that the cluster does not give, such as room, a Secret or a way to the registry. Either side may be at fault. */
    Unmet,
    /** The registry does not have the image, or refuses it. The version is at fault unless another cluster has got the image. */
    Image;

    private static final Pattern REQUIREMENT =
            Pattern.compile("Insufficient|didn't (match|have|satisfy)|(?i:persistent ?volume)");
    private static final Pattern LINE_OR_DISK = Pattern.compile(
            "(?i)dial tcp|timeout|deadline exceeded|connection reset|unexpected EOF|no such host|x509|too ?many ?requests|no space left");

    /** Returns the obstacle that a report's reason and message name; empty = they name none. */
    public static Optional<StartObstacle> of(@Nullable String reason, @Nullable String message) {
        String text = Objects.toString(message, "");
        return Optional.ofNullable(
                switch (Objects.toString(reason, "")) {
                    case ComponentReport.UNSCHEDULABLE ->
                        REQUIREMENT.matcher(text).find() && !text.contains("were unschedulable") ? Unmet : Nodes;
                    case "FailedCreatePodSandBox", "NetworkNotReady", "NodeNotReady", "FailedAttachVolume" -> Nodes;
                    case "Evicted" -> text.contains("The node") ? Nodes : null;
                    case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull" ->
                        LINE_OR_DISK.matcher(text).find() ? Unmet : Image;
                    case "FailedMount",
                            "FailedCreate",
                            "ReplicaSetCreateError",
                            "CreateContainerError",
                            "CreateContainerConfigError",
                            MissingKindMessage.REASON -> Unmet;
                    default -> null;
                });
    }
}
