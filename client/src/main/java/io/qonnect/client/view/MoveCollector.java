package io.qonnect.client.view;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.explain.PlacementExplainer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the moves of components between clusters from the decision log. */
public final class MoveCollector {
    private final Map<AppKey, MoveHistory> histories = new HashMap<>();

    /** The moves of one application. */
    private static final class MoveHistory {
        private final List<Move> moves = new ArrayList<>();
        private final Map<String, String> places = new HashMap<>();

        /**
         * The unfinished move of each component, as an index into {@link #moves}. The entry is removed once the
         * component serves in its new cluster.
         */
        private final Map<String, Integer> open = new HashMap<>();
    }

    /**
     * A component was placed on a cluster.
     *
     * @param component name of the component
     * @param at time of the decision, by the leader's clock
     * @param from the previous cluster; null = none
     * @param to the new cluster
     * @param why why the component left its previous cluster; for a first placement, why this cluster was chosen
     * @param cause the type of the decision's trigger; null = it has none
     * @param arrived when the new copy was first known to serve; null = not yet, or never
     * @param outage the time around the move during which no copy served; null = there was none, or none is recorded
     */
    public record Move(
            String component,
            Instant at,
            @Nullable String from,
            String to,
            String why,
            @Nullable String cause,
            @Nullable Instant arrived,
            @Nullable Outage outage) {
        /** Returns the time from the decision until the new copy served; empty = the new copy has not served. */
        public Optional<Duration> duration() {
            return Optional.ofNullable(arrived).map(a -> Duration.between(at, a));
        }

        private Move arrivedAt(Instant when) {
            return new Move(component, at, from, to, why, cause, when, outage);
        }

        private Move during(Outage present) {
            return new Move(component, at, from, to, why, cause, arrived, present);
        }
    }

    /** Records the moves in a placement decision that took effect. */
    void accept(Decision decision) {
        AppKey application = decision.application();
        if (application == null) {
            return;
        }
        if (decision.deleted()) {
            histories.remove(application);
            return;
        }
        MoveHistory history = histories.computeIfAbsent(application, a -> new MoveHistory());
        for (ClusterChoice choice : decision.choices()) {
            String component = choice.component();
            String known = history.places.put(component, choice.cluster());
            String from = known == null ? previousCluster(decision, choice) : known;
            if (!choice.cluster().equals(from)) {
                history.open.put(component, history.moves.size());
                String why = PlacementExplainer.firstReason(choice).orElse("");
                String cause =
                        decision.trigger() == null ? null : decision.trigger().type();
                history.moves.add(new Move(component, decision.at(), from, choice.cluster(), why, cause, null, null));
            }
        }
        for (Outage outage : decision.outages()) {
            Integer index = history.open.get(outage.component());
            if (index != null
                    && (outage.until() == null
                            || !outage.until().isBefore(history.moves.get(index).at()))) {
                history.moves.set(index, history.moves.get(index).during(outage));
            }
        }
        history.open.values().removeIf(i -> markIfArrived(decision, history.moves, i));
    }

    /**
     * Returns the cluster that a component moves from, when no earlier decision about the component has been read.
     *
     * <p>Earlier decisions may have been trimmed from the topic. If one of them had already put the component in the
     * chosen cluster, that cluster is returned, so that the caller records no move.
     */
    private static @Nullable String previousCluster(Decision decision, ClusterChoice choice) {
        boolean old = decision.copies().stream()
                .anyMatch(c -> c.component().equals(choice.component())
                        && c.cluster().equals(choice.cluster())
                        && c.stamp().isBelow(decision.stamp()));
        return old ? choice.cluster() : choice.previous();
    }

    private static boolean markIfArrived(Decision decision, List<Move> moves, int index) {
        Move move = moves.get(index);
        if (serves(decision, move)) {
            moves.set(index, move.arrivedAt(decision.at()));
            return true;
        }
        return false;
    }

    private static boolean serves(Decision decision, Move move) {
        return decision.copies().stream()
                .anyMatch(c -> c.component().equals(move.component())
                        && c.cluster().equals(move.to())
                        && c.state() == CopyState.Serving);
    }

    /** Returns the moves of an application, oldest first. Deleting the application clears its moves. */
    List<Move> of(AppKey application) {
        MoveHistory history = histories.get(application);
        return history == null ? List.of() : List.copyOf(history.moves);
    }

    /**
     * Forgets the moves before a time. The last move of each component is kept, because it shows when the component
     * came to its present cluster.
     */
    void forgetBefore(Instant time) {
        for (MoveHistory history : histories.values()) {
            if (history.open.isEmpty()) {
                Map<String, Move> last = new HashMap<>();
                history.moves.forEach(move -> last.put(move.component(), move));
                history.moves.removeIf(move -> move.at().isBefore(time) && !move.equals(last.get(move.component())));
            }
        }
    }
}
