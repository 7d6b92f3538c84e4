package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * State of a component in one cluster (a {@link Copy}), with the states that can follow. An exclusive copy that its
 * cluster's watchdog has stopped returns to Preparing from any state.
 */
public enum CopyState {
    /**
     * The copy runs, and receives calls only while no copy is Serving. Next: Serving, Draining if another copy serves
     * instead, or Retired.
     */
    Preparing,
    /** The copy runs and receives calls. Next: Draining, Stranded or Retired. */
    Serving,
    /**
     * The copy's cluster is Lost; the command is unchanged. Next: Retired, or, when the cluster returns, Serving or
     * Preparing, depending on the copy's health.
     */
    Stranded,
    /** The copy runs and receives no new calls. Next: Retired, or Serving again. */
    Draining,
    /** The copy is being stopped. It is forgotten once it is gone, or becomes Preparing again. */
    Retired,
    @JsonEnumDefaultValue
    UNKNOWN;

    /** Whether the cluster must run a copy in this state. */
    public boolean runs() {
        return this == Preparing || this == Serving || this == Stranded || this == Draining;
    }
}
