package io.qonnect.planner.lead;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.LastMove;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.DecisionContent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives from two consecutive decisions when each component changed its cluster, and how long its move took. A move is
 * measured from the choice of the new cluster until the old copy is stopped. The measurement is discarded after a lost
 * cluster, a new wish or a change of lead, because only an undisturbed move predicts the duration of the next move.
 */
final class LastMoveTracker {
    private LastMoveTracker() {}

    /**
     * Returns the moves to record in the next decision, by {@link Slot#key() slot}.
     *
     * @param causes why components change their clusters in the next decision
     * @param epoch leadership term of the next decision
     * @param sinceChoice time since the present cluster of a component was chosen
     */
    static Map<String, LastMove> next(
            @Nullable Decision before,
            DecisionContent next,
            Map<String, MoveCause> causes,
            long epoch,
            Instant now,
            Function<Slot, Duration> sinceChoice) {
        Map<Slot, List<Copy>> copies = next.copies().stream().collect(Collectors.groupingBy(Copy::slot));
        Map<String, LastMove> moves = new TreeMap<>();
        if (before != null) {
            next.pending().stream()
                    .map(PendingComponent::slot)
                    .filter(slot -> before.lastMove(slot).seconds() != null)
                    .forEach(slot -> moves.put(slot.key(), notMeasuring(before.lastMove(slot))));
        }
        for (ClusterChoice choice : next.choices()) {
            Slot slot = choice.slot();
            List<Copy> own = copies.getOrDefault(slot, List.of());
            ClusterChoice earlier = before == null ? null : before.predecessorOf(choice);
            if (before == null || earlier == null || !earlier.cluster().equals(choice.cluster())) {
                Long seconds = before == null ? null : before.lastMove(slot).seconds();
                moves.put(slot.key(), new LastMove(now, seconds, isPlanned(choice, own), causes.get(slot.key())));
                continue;
            }
            LastMove last = before.lastMove(earlier.slot());
            boolean undisturbed =
                    before.epoch() == epoch && before.generation() == next.generation() && noneStranded(own);
            if (!last.measuring() || !undisturbed) {
                moves.put(slot.key(), notMeasuring(last));
            } else if (own.stream().anyMatch(copy -> isOldWithPods(copy, choice))) {
                moves.put(slot.key(), last);
            } else if (own.stream().anyMatch(copy -> is(copy, choice, CopyState.Serving))) {
                long seconds = sinceChoice.apply(earlier.slot()).plusMillis(999).toSeconds();
                moves.put(slot.key(), new LastMove(last.at(), seconds, false, last.cause()));
            } else {
                moves.put(slot.key(), notMeasuring(last));
            }
        }
        return moves;
    }

    private static LastMove notMeasuring(LastMove move) {
        return new LastMove(move.at(), move.seconds(), false, move.cause());
    }

    /** Whether this is a planned move: the new copy starts while an old copy still serves. */
    private static boolean isPlanned(ClusterChoice choice, List<Copy> copies) {
        return noneStranded(copies)
                && copies.stream().anyMatch(copy -> is(copy, choice, CopyState.Preparing))
                && copies.stream().anyMatch(copy -> copy.state() == CopyState.Serving);
    }

    private static boolean noneStranded(List<Copy> copies) {
        return copies.stream().noneMatch(copy -> copy.state() == CopyState.Stranded);
    }

    private static boolean is(Copy copy, ClusterChoice choice, CopyState state) {
        return copy.cluster().equals(choice.cluster()) && copy.state() == state;
    }

    /**
     * Whether a copy still has pods in a cluster that its component is leaving. A copy that remains only so that its
     * Ingress or load balancer can forward traffic to the new cluster has no pods.
     */
    static boolean isOldWithPods(Copy copy, ClusterChoice choice) {
        return copy.state().runs()
                && !copy.cluster().equals(choice.cluster())
                && !(copy.state() == CopyState.Draining && copy.unannounced());
    }
}
