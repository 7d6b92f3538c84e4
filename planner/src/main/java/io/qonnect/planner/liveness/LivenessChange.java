package io.qonnect.planner.liveness;

import org.jspecify.annotations.Nullable;

/**
 * A change of liveness that affects placements and is reported as an event.
 *
 * @param kind what happened
 * @param cluster affected cluster; null for a mass failure
 * @param text one sentence
 */
public record LivenessChange(Kind kind, @Nullable String cluster, String text) {
    /** Type of a change. */
    public enum Kind {
        /** The first heartbeat arrived. */
        Appeared,
        Suspected,
        /** Heartbeats arrived again before the cluster was Lost. */
        Recovered,
        Lost,
        /** Heartbeats arrived again after the cluster was Lost. */
        Returning,
        /** The cluster has been alive for long enough since it returned. */
        Returned,
        /** Too many clusters became silent at once. None is declared Lost until they return or an operator resumes. */
        MassFailure,
        MassFailureOver
    }
}
