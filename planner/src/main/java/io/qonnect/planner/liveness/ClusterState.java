package io.qonnect.planner.liveness;

/** Liveness of a cluster, derived from its heartbeats. */
public enum ClusterState {
    /** Heartbeats arrive in time. */
    Alive,
    /** Silent for a short time: the cluster gets no new copies. */
    Suspected,
    /** Silent for so long that the cluster's copies are replaced. */
    Lost,
    /**
     * Heartbeats arrive again after a loss. The cluster is reachable, but gets no new copies until it has been alive
     * for a while.
     */
    Returning;

    /** Whether the cluster's copies are not being replaced. The cluster may be silent at the moment. */
    public boolean reachable() {
        return this != Lost;
    }

    /** Whether heartbeats arrive, so that the cluster's reports describe the present state. */
    public boolean heard() {
        return this == Alive || this == Returning;
    }
}
