package io.qonnect.planner.liveness;

/** Liveness of a cluster, derived from its heartbeats. */
public enum ClusterState {
    /** Heartbeats arrive in time. */
    Alive,
    /** The cluster has been silent for a short time, and gets no new copies. */
    Suspected,
    /** The cluster has been silent for so long that its copies are replaced. */
    Lost,
    /**
     * Heartbeats arrive again after a loss. The cluster is reachable, but gets no new copies until it has been alive
     * for a while.
     */
    Returning;

    /** Whether the state is any but Lost. A Suspected cluster thus counts as reachable, and keeps its components. */
    public boolean reachable() {
        return this != Lost;
    }

    /** Whether heartbeats arrive, so that the cluster's reports describe the present state. */
    public boolean receivesHeartbeats() {
        return this == Alive || this == Returning;
    }

    /** Says in a clause that a cluster is in this state. */
    public String describe(String cluster) {
        return cluster
                + switch (this) {
                    case Alive -> " reports";
                    case Suspected -> " has stopped responding";
                    case Lost -> " is lost";
                    case Returning -> " has only just returned";
                };
    }
}
