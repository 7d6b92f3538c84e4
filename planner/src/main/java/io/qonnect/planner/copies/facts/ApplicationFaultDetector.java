package io.qonnect.planner.copies.facts;

import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Detects copies that failed because of their image or manifest, such as a command that the image does not contain.
 * Such a copy would fail on every cluster, so no other cluster is tried unless a copy of the same wish works somewhere.
 */
public final class ApplicationFaultDetector {
    private static final Set<String> NOT_STARTED = Set.of("StartError", "RunContainerError", "ContainerCannotRun");
    private static final Pattern NO_COMMAND =
            Pattern.compile("no such file or directory|executable file not found", Pattern.CASE_INSENSITIVE);

    private ApplicationFaultDetector() {}

    public static boolean isAtFault(DecisionDraft draft, CopyDraft copy) {
        ObservedCopy observed = copy.before == null ? null : draft.input.seen(copy.before);
        if (observed != null && ComponentReport.TENANT_QUOTA.equals(observed.reason())) {
            // every cluster derives the same quota from the component, whether or not another copy works now
            return true;
        }
        return observed != null
                && !draft.input.resumed()
                && reportsFault(observed)
                && draft.copiesInAllSlots(copy.component).stream()
                        .noneMatch(c -> c.generation() == copy.generation() && draft.isConfirmed(c));
    }

    private static boolean reportsFault(ObservedCopy observed) {
        String reason = observed.reason();
        String text = observed.text();
        return reason != null
                && (reason.equals("InvalidImageName")
                        || reason.equals(ComponentReport.HOOK_FAILED)
                        || reason.equals(ComponentReport.INVALID_SOURCE)
                        || (NOT_STARTED.contains(reason)
                                && text != null
                                && NO_COMMAND.matcher(text).find()));
    }
}
