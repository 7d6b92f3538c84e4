package io.qonnect.planner.copies.input;

import java.util.Comparator;

/**
 * Identifies a queue of moves with the same reason and destination. The number of simultaneous moves to a cluster is
 * limited, so an application waits for its turn in this queue.
 *
 * @param reason why the component moves
 * @param cluster the destination of the move
 */
public record MoveQueueKey(MoveReason reason, String cluster) implements Comparable<MoveQueueKey> {
    private static final Comparator<MoveQueueKey> ORDER =
            Comparator.comparing(MoveQueueKey::reason).thenComparing(MoveQueueKey::cluster);

    /** Orders moves out of draining clusters before moves to better-scoring clusters. */
    @Override
    public int compareTo(MoveQueueKey other) {
        return ORDER.compare(this, other);
    }
}
