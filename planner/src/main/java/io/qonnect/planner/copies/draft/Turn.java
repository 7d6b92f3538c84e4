package io.qonnect.planner.copies.draft;

import java.util.Comparator;

/**
 * A queue of moves with the same reason and destination. The number of simultaneous moves to a cluster is limited, so
 * an application waits for its turn in this queue.
 *
 * @param reason why the component moves
 * @param cluster the destination of the move
 */
public record Turn(MoveReason reason, String cluster) implements Comparable<Turn> {
    private static final Comparator<Turn> ORDER =
            Comparator.comparing(Turn::reason).thenComparing(Turn::cluster);

    /** Orders drains before offers. */
    @Override
    public int compareTo(Turn other) {
        return ORDER.compare(this, other);
    }
}
