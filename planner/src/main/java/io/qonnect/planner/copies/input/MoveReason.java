package io.qonnect.planner.copies.input;

/**
 * The causes of moves that are subject to the limit on simultaneous moves. Moves for a new wish, a lost cluster or a
 * broken constraint are never delayed.
 */
public enum MoveReason {
    /** The component's cluster is being drained, so all components have to leave it. */
    Drain,
    /** Another cluster scores better. */
    Offer
}
