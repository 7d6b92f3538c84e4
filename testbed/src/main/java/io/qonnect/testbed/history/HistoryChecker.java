package io.qonnect.testbed.history;

/** Checks a recorded history against all clauses. Pure: the same history always gives the same verdict. */
public final class HistoryChecker {
    private HistoryChecker() {}

    /** Checks every clause for which the history has records. */
    public static Verdict check(History history) {
        IndexedHistory facts = new IndexedHistory(history);
        Findings findings = new Findings();
        InboxChecks.check(facts, findings);
        DecisionChecks.check(facts, findings);
        OutputChecks.check(facts, findings);
        AgentChecks.check(facts, findings);
        CopyChecks.check(facts, findings);
        ExclusiveChecks.check(facts, findings);
        EndChecks.check(facts, findings);
        history.faults().forEach(f -> findings.count("faults: " + f.what() + " " + kind(f.part()), 1));
        return findings.verdict();
    }

    /** Returns the kind of a part, such as {@code lead} for {@code lead-2}. */
    private static String kind(String part) {
        int dash = part.indexOf('-');
        return dash < 0 ? part : part.substring(0, dash);
    }
}
