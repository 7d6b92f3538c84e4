package io.qonnect.kb.decision;

/**
 * Why a component does not work in a cluster.
 *
 * @param message one sentence for users; code decides by the cause
 */
public record Failure(FailureCause cause, String message) {
    /** Returns the failure of a copy that did not start, or broke. */
    public static Failure own(String message) {
        return new Failure(FailureCause.OWN, message);
    }

    public boolean is(FailureCause.Kind kind) {
        return cause.kind() == kind;
    }
}
