package io.qonnect.testbed.simulation;

import java.util.Locale;

/** Thrown when the simulated system breaks an {@link Invariant}. Ends the run. */
public final class InvariantViolation extends RuntimeException {
    private final Invariant invariant;

    /**
     * Creates the exception.
     *
     * @param invariant the violated invariant
     * @param facts what was seen and what was expected, in one line
     */
    public InvariantViolation(Invariant invariant, String facts) {
        super(invariant + ": " + facts);
        this.invariant = invariant;
    }

    /** Returns the violated invariant. */
    public Invariant invariant() {
        return invariant;
    }

    /**
     * Throws unless the invariant holds.
     *
     * @param facts format string for {@link String#format}; formatted only when the invariant is violated
     */
    public static void unless(boolean holds, Invariant invariant, String facts, Object... values) {
        if (!holds) {
            throw new InvariantViolation(invariant, String.format(Locale.ROOT, facts, values));
        }
    }
}
