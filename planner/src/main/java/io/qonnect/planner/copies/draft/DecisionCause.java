package io.qonnect.planner.copies.draft;

/**
 * Causes of a decision, in order of priority. If a decision has several causes, the one declared first becomes its
 * trigger.
 */
public enum DecisionCause {
    Deleted,
    WishChanged,
    ClusterLost,
    ClusterReturned,
    ConstraintBroken,
    ClusterDrained,
    ServiceLevel,
    Rollout,
    Deadline,
    CopyReported,
    BetterOffer,
    CapacityFreed,
    AddressChanged
}
