package io.qonnect.testbed.history;

/**
 * Checks a recorded history against every {@link CheckedGuarantee}. Pure: the same history always gives the same
 * verdict.
 */
public final class HistoryChecker {
    private HistoryChecker() {}

    /** Checks every guarantee for which the history has records. */
    public static HistoryCheckResult check(History history) {
        IndexedHistory indexed = new IndexedHistory(history);
        ViolationCollector violations = new ViolationCollector();
        PublishedSpecChecks.check(indexed, violations);
        DecisionChecks.check(indexed, violations);
        CommandAndPlacementChecks.check(indexed, violations);
        AgentWriteChecks.check(indexed, violations);
        CopyLifecycleChecks.check(indexed, violations);
        ExclusiveComponentChecks.check(indexed, violations);
        FinalStateChecks.check(indexed, violations);
        history.faults().forEach(f -> violations.count("faults: " + f.what() + " " + kind(f.part()), 1));
        return violations.verdict();
    }

    /** Returns the kind of a process from its name, such as {@code lead} for {@code lead-2}. */
    private static String kind(String part) {
        int dash = part.indexOf('-');
        return dash < 0 ? part : part.substring(0, dash);
    }
}
