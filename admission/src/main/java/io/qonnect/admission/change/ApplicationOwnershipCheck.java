package io.qonnect.admission.change;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps writers from overwriting an application that has an owner, such as a cluster that manages it as an Application
 * resource. Any other writer must explicitly take the application over.
 */
public final class ApplicationOwnershipCheck {

    private ApplicationOwnershipCheck() {}

    /**
     * Returns why a writer must not change an application; empty = the change is allowed.
     *
     * @param owner the owner of the current version; null = there is no owner, or the application does not exist
     */
    public static Optional<Problem> conflict(AppKey application, @Nullable String owner, ChangeHeaders writer) {
        if (owner == null || owner.equals(writer.owner()) || writer.takeOver()) {
            return Optional.empty();
        }
        return Optional.of(
                Problem.ofDocument(
                        ErrorCodes.APPLICATION_OWNED,
                        "would change " + application + ", which belongs to its Application resource in " + owner,
                        "an application has one writer",
                        writer.owner() == null
                                ? "Change the resource, or take the application over with --take-over"
                                : "Change that resource, or take the application over with the annotation qonnect.io/take-over"));
    }
}
