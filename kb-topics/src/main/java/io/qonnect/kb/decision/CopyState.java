package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * The lifecycle state of a component in one cluster (a {@link Copy}). Each constant names the states that can follow.
 * In addition, any state returns to Preparing if the cluster's watchdog stopped the component to keep it from running
 * twice.
 */
public enum CopyState {
    /**
     * The component is starting in this cluster. It gets calls only if no other cluster serves it. Next: Serving,
     * Retired, or Stranded if its cluster is lost with objects that only this copy has.
     */
    Preparing,
    /** The component runs in this cluster and receives calls. Next: Draining, Stranded or Retired. */
    Serving,
    /**
     * The cluster has stopped reporting and counts as lost, but has not been told to stop the component. Next: Retired,
     * or Draining for an entry. If the cluster returns first: Serving or Preparing, depending on the component's
     * health.
     */
    Stranded,
    /** The component still runs in this cluster, but gets no new calls. Next: Retired, or Serving again. */
    Draining,
    /**
     * The component is being removed from this cluster. Once it is gone, decisions no longer list it there. Next:
     * Preparing, if the cluster is chosen again.
     */
    Retired,
    @JsonEnumDefaultValue
    UNKNOWN;

    /** Whether the cluster must keep the component running in this state. */
    public boolean runs() {
        return this == Preparing || this == Serving || this == Stranded || this == Draining;
    }
}
