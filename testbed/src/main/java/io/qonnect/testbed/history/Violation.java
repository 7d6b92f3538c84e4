package io.qonnect.testbed.history;

import java.util.List;

/**
 * A violated guarantee.
 *
 * @param clause the violated guarantee
 * @param harm kind of harm
 * @param subject the application, component, object or record concerned
 * @param sentence what is wrong
 * @param facts evidence: places of records, times, stamps
 */
public record Violation(CheckedGuarantee clause, Impact harm, String subject, String sentence, List<String> facts) {
    /** Kinds of harm, counted separately. */
    public enum Impact {
        /** An acknowledged spec is not in the log, or was never processed. */
        SpecLost,
        /** An agent deleted an object that does not belong to QONNECT, or deleted an object without a cause. */
        WrongDelete,
        /** An action was caused by a record that never took effect or was superseded. */
        StaleEffect,
        /** Any other harm. */
        Other
    }

    public Violation {
        facts = List.copyOf(facts);
    }

    @Override
    public String toString() {
        return clause + " " + subject + ": " + sentence + " " + facts;
    }
}
