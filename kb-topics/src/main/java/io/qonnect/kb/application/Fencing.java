package io.qonnect.kb.application;

/**
 * Whether a component that moves must have stopped in its old cluster before it starts in the new one
 * ({@code failover.fencing}).
 */
public enum Fencing {
    /** The component starts in the new cluster before it stops in the old one, so it runs in both for a while. */
    None,
    /** The component stops in the old cluster first. It never runs twice, but is unavailable during the move. */
    Strict
}
