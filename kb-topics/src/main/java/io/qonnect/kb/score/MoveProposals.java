package io.qonnect.kb.score;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that score so much better than a component's current one that a move is worthwhile.
 *
 * <p>The Kafka Streams stage that scores clusters computes this list when the leader lacks the data to do so. Only that
 * stage knows past and forecast metric values, and whether the values of equally scored clusters have changed.
 *
 * @param from the component's current cluster; empty = it has none or several
 * @param worthwhile the moves, best first
 * @param heldBack why the best cluster is not proposed although its values are better; null = there is no such reason
 */
public record MoveProposals(
        String from, List<Offer> worthwhile, @Nullable String heldBack) {

    public static final MoveProposals NONE = new MoveProposals("", List.of(), null);

    /**
     * A proposed target cluster, and by how many per cent it is better than the component's current cluster.
     *
     * @param price what the gain pays for, as a phrase; null = no data moves with the component
     * @param from the time of the announced values that give the gain; null = the present values give it
     */
    public record Offer(
            String cluster,
            double percent,
            @Nullable String price,
            @Nullable Instant from) {}

    public MoveProposals {
        worthwhile = List.copyOf(worthwhile);
    }

    /**
     * Returns the worthwhile moves for a component that runs in the given cluster. Returns none if they were computed
     * while the component was in another cluster.
     */
    public List<Offer> of(String present) {
        return from.equals(present) ? worthwhile : List.of();
    }
}
