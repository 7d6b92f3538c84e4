package io.qonnect.planner.lead;

/**
 * The part of a heartbeat that matters for liveness.
 *
 * @param nanos monotonic time at which the heartbeat was read
 * @param last whether the agent is shutting down cleanly while its cluster keeps running
 * @param apiPatience nanoseconds for which the cluster's API server may be silent
 * @param quietInterval nanoseconds between the heartbeats of a quiet cluster; 0 = the cluster is not quiet
 */
record LivenessSignal(long nanos, HeartbeatStatus sign, boolean last, long apiPatience, long quietInterval) {
    /** State of the cluster according to the heartbeat. */
    enum HeartbeatStatus {
        /** The heartbeat existed before this process started: the cluster was alive at some time. */
        Remembered,
        /** The agent runs, but its API server does not answer. */
        Unanswered,
        /** The API server answers, but no node is ready. */
        Unready,
        /** The cluster can run pods. */
        Lives
    }
}
