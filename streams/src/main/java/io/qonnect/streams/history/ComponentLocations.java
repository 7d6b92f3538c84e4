package io.qonnect.streams.history;

import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stored location of a component, or of one of its numbered slots, and what else its placements said that the history needs after a restart.
 *
 * @param first the cluster in which the component was first placed, which is the baseline for savings
 * @param home the cluster in which the component runs; during a move, the cluster that it leaves
 * @param movingSince since when the component has been in more than one cluster; null = it is in only one
 * @param chosen where the component would be without forced moves: the first cluster, or that of its last move for gain; null = the cause of its last move is not known
 * @param movingFor the cause of the move that is under way; null = none is, or the cause is not known
 * @param traffic what is measured of the component's calls
 * @param atOnce what its Jobs would have used per hour without waiting; null = they did not wait
 */
record ComponentLocations(
        String first,
        String home,
        @Nullable Instant movingSince,
        @Nullable String chosen,
        @Nullable MoveCause movingFor,
        List<MeasuredTraffic> traffic,
        @Nullable EstimatedConsumption atOnce) {

    ComponentLocations {
        chosen = chosen == null && home.equals(first) ? first : chosen;
        traffic = traffic == null ? List.of() : List.copyOf(traffic);
    }

    static ComponentLocations placedIn(String cluster) {
        return new ComponentLocations(cluster, cluster, null, cluster, null, List.of(), null);
    }

    /**
     * Returns the location after a change of the clusters that host the component. {@code home} changes only once the component has left that cluster, which ends a move.
     *
     * @param clusters the clusters that host the component now; must not be empty
     * @param placement the component's placement, if that caused the change
     * @param cause see {@link #causeOfMove}
     * @param at time of the change
     */
    ComponentLocations with(
            Set<String> clusters, @Nullable Placement placement, @Nullable MoveCause cause, Instant at) {
        boolean moving = clusters.size() > 1;
        boolean stays = clusters.contains(home);
        String next = stays ? home : Collections.min(clusters);

        return new ComponentLocations(
                first,
                next,
                moving ? Objects.requireNonNullElse(movingSince, at) : null,
                stays ? chosen : chosenAfter(cause, next),
                moving ? cause : null,
                placement == null ? traffic : placement.traffic(),
                placement == null
                        ? atOnce
                        : Optional.ofNullable(placement.run())
                                .map(JobRun::perHourAtOnce)
                                .orElse(null));
    }

    /**
     * Returns the cause of the move that is under way or that a placement ends; null = not known.
     *
     * @param hasSiblings whether other slots exist. A placement names only the newest cause, which may then be theirs
     */
    @Nullable
    MoveCause causeOfMove(@Nullable Placement placement, boolean hasSiblings) {
        return placement == null || (hasSiblings && movingFor != null) ? movingFor : placement.moveCause();
    }

    private @Nullable String chosenAfter(@Nullable MoveCause cause, String next) {
        if (cause == MoveCause.Gain) {
            return next;
        }
        return cause != null && cause.isForced() ? Objects.requireNonNullElse(chosen, first) : null;
    }

    /** Whether the component has arrived, begun to move or ended a move since an earlier location; null = there was none. */
    boolean hasMovedSince(@Nullable ComponentLocations before) {
        return before == null || !home.equals(before.home) || !Objects.equals(movingSince, before.movingSince);
    }
}
