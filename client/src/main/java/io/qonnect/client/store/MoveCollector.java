package io.qonnect.client.store;

import io.qonnect.kb.data.MoveEstimate;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.explain.PlacementExplainer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the moves of components between clusters from the decision log. */
public final class MoveCollector {
    /** The cause with which Jobs that have a deadline get their cluster. Each run is a first placement. */
    private static final String RUN_STARTED = "RunStarted";

    private final Map<AppKey, MoveHistory> histories = new HashMap<>();

    /** The moves of one application. */
    private static final class MoveHistory {
        private final List<Move> moves = new ArrayList<>();
        private final Map<Slot, String> places = new HashMap<>();
        /** The choices of the last decision, which tell a slot that is renumbered from one that moves. */
        private List<ClusterChoice> choices = List.of();

        /**
         * The unfinished move of each slot, as an index into {@link #moves}. The entry is removed once the
         * component serves in its new cluster.
         */
        private final Map<Slot, Integer> open = new HashMap<>();

        /** The moves with data whose component still has its old cluster as its choice, by component. */
        private final Map<String, Move> copying = new TreeMap<>();

        private List<Move> all() {
            return Stream.concat(moves.stream(), copying.values().stream()).toList();
        }
    }

    /**
     * A component was placed on a cluster.
     *
     * @param component name of the component
     * @param at time of the decision, by the leader's clock
     * @param from the previous cluster; null = none
     * @param to the new cluster
     * @param why why the component left its previous cluster; for a first placement, why this cluster was chosen
     * @param cause the type of the decision's trigger, or {@code RunStarted}; null = the decision has no trigger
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
            String known = history.places.put(choice.slot(), choice.cluster());
            String from = known == null ? previousCluster(decision, choice) : known;
            if (!choice.cluster().equals(from) && !isRenumbered(history.choices, choice)) {
                history.open.put(choice.slot(), history.moves.size());
                String why = PlacementExplainer.firstReason(choice).orElse("");
                String cause = from == null && decision.runs().containsKey(component)
                        ? RUN_STARTED
                        : decision.trigger() == null ? null : decision.trigger().type();
                Transfer transfer = decision.transfer(component);
                history.moves.add(
                        transfer == null
                                ? new Move(component, decision.at(), from, choice.cluster(), why, cause, null, null)
                                : withData(history, decision, component, transfer));
            }
        }
        history.choices = decision.choices();
        Map<String, Move> copying = new TreeMap<>();
        decision.data()
                .forEach((component, status) -> status.openTransfer()
                        .ifPresent(
                                transfer -> copying.put(component, withData(history, decision, component, transfer))));
        history.copying.clear();
        history.copying.putAll(copying);
        for (Outage outage : decision.outages()) {
            for (int index : history.open.values()) {
                Move move = history.moves.get(index);
                if (move.component().equals(outage.component())
                        && (outage.until() == null || !outage.until().isBefore(move.at()))) {
                    history.moves.set(index, move.during(outage));
                }
            }
        }
        history.open.values().removeIf(i -> markIfArrived(decision, history.moves, i));
        forgetEndedSlots(history, decision);
    }

    /** Returns a move with data from its beginning. Only the decision that begins it has its cause. */
    private static Move withData(MoveHistory history, Decision decision, String component, Transfer transfer) {
        Move known = history.copying.get(component);
        DecisionTrigger trigger = decision.trigger();
        String cause = known != null && known.at().equals(transfer.startedAt())
                ? known.cause()
                : trigger != null && transfer.step() == Transfer.Step.Seed && transfer.round() == 1
                        ? trigger.type()
                        : null;
        return new Move(
                component,
                transfer.startedAt(),
                transfer.source(),
                transfer.destination(),
                "it moves with its data (" + MoveEstimate.of(transfer).describe() + "): " + transfer.cause(),
                cause,
                null,
                decision.openOutage(component));
    }

    private static boolean isRenumbered(List<ClusterChoice> before, ClusterChoice choice) {
        return before.stream()
                .anyMatch(old -> old.component().equals(choice.component())
                        && old.cluster().equals(choice.cluster()));
    }

    /** Forgets the slots that a smaller number, {@code All} or the next run has ended, so that a later slot of that number does not seem to move. */
    private static void forgetEndedSlots(MoveHistory history, Decision decision) {
        Set<String> withSites = decision.copies().stream()
                .map(Copy::slot)
                .filter(Slot::isSite)
                .map(Slot::component)
                .collect(Collectors.toSet());
        history.places
                .keySet()
                .removeIf(slot -> (!slot.isFirst()
                                || withSites.contains(slot.component())
                                || decision.waitingRun(slot.component()).isPresent())
                        && decision.choice(slot) == null
                        && decision.pending(slot) == null);
        history.open.keySet().retainAll(history.places.keySet());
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
        return history == null ? List.of() : history.all();
    }

    /**
     * Forgets the moves before a time. The last move of each slot is kept, because it shows when the slot came to its present cluster.
     */
    void forgetBefore(Instant time) {
        for (MoveHistory history : histories.values()) {
            if (history.open.isEmpty()) {
                Map<Slot, Move> last = new HashMap<>();
                history.places.forEach((slot, cluster) -> history.moves.stream()
                        .filter(move -> move.component().equals(slot.component())
                                && move.to().equals(cluster))
                        .forEach(move -> last.put(slot, move)));
                history.moves.removeIf(move -> move.at().isBefore(time) && !last.containsValue(move));
            }
        }
    }

    /** Returns the moves that a reader may see, in a collector that is to accept no decision. */
    MoveCollector copy(Visibility reader) {
        MoveCollector copy = new MoveCollector();
        histories.forEach((application, history) -> {
            if (reader.shows(application)) {
                copy.histories
                        .computeIfAbsent(application, none -> new MoveHistory())
                        .moves
                        .addAll(history.all());
            }
        });
        return copy;
    }
}
