package io.qonnect.qos.filter;

import java.util.Arrays;
import java.util.Optional;

/**
 * Reasons for which a cluster cannot take a component. The texts must not change, because they are stored in records.
 */
public enum RejectionCode {
    NOT_REGISTERED("NotRegistered", Scope.ALL, true),
    TIER_MISMATCH("TierMismatch", Scope.ALL),
    NOT_IN_AFFINITY("NotInAffinity", Scope.ALL),
    /** The component has Secrets, and the cluster matches its selector only by a label that nobody declared. */
    LABEL_NOT_DECLARED("LabelNotDeclared", Scope.NEW),
    /** The component has Secrets, and does not name a cluster that gets only named Secrets. */
    NOT_NAMED("NotNamed", Scope.ALL),
    CORDONED("Cordoned", Scope.NEW, true),
    NOT_READY("NotReady", Scope.NEW, true),
    CONSTRAINT_VIOLATED("ConstraintViolated", Scope.ALL),
    VALUE_UNKNOWN("ValueUnknown", Scope.ALL),
    INSUFFICIENT_CAPACITY("InsufficientCapacity", Scope.NEW),

    /** The leader tried the cluster, could not place the component there, and asked for other candidates. */
    PASSED_OVER("PassedOver", Scope.NEW),

    /** The application names a ranking algorithm that only a newer version of QONNECT knows and accepts. */
    ALGORITHM_UNKNOWN("AlgorithmUnknown", Scope.ALL);

    /** Whether a rejection also evicts a component that already runs in the cluster. */
    private enum Scope {
        /** The component cannot be placed in the cluster, and must move away if it already runs there. */
        ALL,
        /**
         * The rejection applies to new placements only. The cluster's heartbeats and the state of the pods decide
         * whether a running component stays.
         */
        NEW
    }

    private final String text;
    private final Scope scope;
    private final boolean passing;

    RejectionCode(String text, Scope scope) {
        this(text, scope, false);
    }

    /**
     * Creates a code.
     *
     * @param passing whether the rejection is temporary, like a cordon; see {@link #isTransient}
     */
    RejectionCode(String text, Scope scope, boolean passing) {
        this.text = text;
        this.scope = scope;
        this.passing = passing;
    }

    /** Returns the code as written in records. */
    public String text() {
        return text;
    }

    /** Returns the code with this text; empty = the text is unknown, because a newer version wrote it. */
    public static Optional<RejectionCode> of(String text) {
        return Arrays.stream(values()).filter(code -> code.text.equals(text)).findFirst();
    }

    /** Whether a rejection applies to new placements only, so that a running component may stay. */
    public static boolean isOnlyForNew(String text) {
        return of(text).filter(code -> code.scope == Scope.NEW).isPresent();
    }

    /**
     * Whether a rejection code stands for a temporary state of the cluster: not registered, cordoned or not ready. When
     * that state ends, the application is scored again without a request from the leader.
     */
    public static boolean isTransient(String text) {
        return of(text).filter(code -> code.passing).isPresent();
    }
}
