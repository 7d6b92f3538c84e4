package io.qonnect.planner.selection;

/**
 * Why a component must leave its cluster, whatever the scores are.
 *
 * @param text one sentence without a full stop
 */
public record LeaveReason(Kind kind, String text) {
    /** The kinds of reasons. */
    public enum Kind {
        /** The serving copy broke and was not repaired in time. */
        Broken,
        /** The component shares a claim with a component in another cluster. */
        SharedClaim,
        /** The component has missed its service level. */
        ServiceLevel,
        /** The cluster is being drained or removed. */
        Drain,
        /** The cluster no longer meets the wish. */
        Excluded,
        /** The request of the component has grown, and no longer fits. */
        Capacity,
        /** A component that it calls is too far away, or cannot be reached. */
        Connection
    }
}
