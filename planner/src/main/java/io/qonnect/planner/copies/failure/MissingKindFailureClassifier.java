package io.qonnect.planner.copies.failure;

import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.needs.ComponentRequirementCheck;
import java.util.List;
import java.util.Map;

/**
 * Recognizes failures that occur because a cluster does not serve a kind that the component uses, as with a missing
 * CRD. Such failures normally do not count against the component's retry limit, and are cleared once the kind is
 * installed.
 */
public final class MissingKindFailureClassifier {
    /** Reason code with which an agent reports a kind that its cluster does not serve. */
    public static final String REASON = ComponentRequirementCheck.NO_KIND;

    /**
     * Maximum number of missing-kind failures before no other cluster is tried. The limit bounds the size of decisions,
     * each of which lists all failures.
     */
    private static final int MAX_CLUSTERS = 32;

    private MissingKindFailureClassifier() {}

    /** Returns the failure text to record. A missing-kind failure is later recognized by this text. */
    public static String text(String cluster, String reportedText) {
        return REASON + " in " + cluster + ": " + reportedText;
    }

    private static boolean isMissingKind(String failure) {
        return failure.startsWith(REASON + " in ");
    }

    /** Whether a recorded failure is outdated because the cluster now serves the kind. */
    public static boolean isOver(DecisionDraft draft, String cluster, String failure) {
        if (!isMissingKind(failure)) {
            return false;
        }
        // the next heartbeats of the cluster may change the result
        draft.waitFor(List.of(cluster));
        List<String> missing = draft.input.facts().missingKinds(cluster);
        return missing != null && missing.stream().noneMatch(failure::contains);
    }

    /**
     * Returns the number of failures that count against the component's retry limit. Failures for a missing kind are
     * left out, unless the total has reached {@link #MAX_CLUSTERS}.
     */
    public static long countOtherFailures(Map<String, String> failures) {
        return failures.size() >= MAX_CLUSTERS
                ? failures.size()
                : failures.values().stream().filter(f -> !isMissingKind(f)).count();
    }
}
