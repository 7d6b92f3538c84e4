package io.qonnect.planner.copies.draft;

/**
 * The causes of moves that are subject to the limit on simultaneous moves. Moves for a new application version, a lost
 * cluster or a broken constraint are never delayed.
 */
public enum MoveReason {
    /** All copies have to leave the cluster. */
    Drain,
    /** Another cluster scores better. */
    Offer
}
