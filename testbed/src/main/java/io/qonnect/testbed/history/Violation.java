package io.qonnect.testbed.history;

import java.util.List;

/**
 * A violated guarantee.
 *
 * @param clause the violated guarantee
 * @param harm kind of harm
 * @param subject the application, component, object or record concerned
 * @param sentence what is wrong
 * @param facts evidence, such as record offsets, timestamps and decision numbers
 */
public record Violation(CheckedGuarantee clause, Impact harm, String subject, String sentence, List<String> facts) {
    /** Kinds of harm, counted separately. */
    public enum Impact {
        /** An acknowledged spec is not in the log, or was never processed. */
        SpecLost,
        /** An agent deleted an object that it had not written, or that no command told it to remove. */
        WrongDelete,
        /** QONNECT acted on an outdated or invalid record, such as a decision of a fenced leader. */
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
