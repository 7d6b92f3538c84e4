package io.qonnect.client.status.component;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.UndeclaredCopy;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.planner.status.RolloutPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Conditions that keep the leader from placing components: a pause of failovers because many clusters fell silent at
 * once, and the reasons why a component is Pending.
 */
public final class PlacementBlockers {
    private PlacementBlockers() {}

    /**
     * Returns why failovers are paused after a mass failure of clusters; empty when they are not. Events from before
     * the last change of leader are ignored, because each new leader reports the pause again.
     */
    public static Optional<String> massFailure(FederationView view) {
        List<Event> events = view.withHiddenNamespaces().events().stream()
                .filter(e -> e.reason().startsWith(EventReasons.MASS_FAILURE)
                        || e.reason().equals(EventReasons.LEADER_CHANGED))
                .toList();
        return events.isEmpty() || !events.getLast().reason().equals(EventReasons.MASS_FAILURE)
                ? Optional.empty()
                : Optional.of(events.getLast().message());
    }

    /** Whether an undeclared copy is the one that its component's Pending reason names. */
    public static boolean isAwaited(Decision decision, UndeclaredCopy copy) {
        return decision.copiesOf(copy.component()).stream()
                        .noneMatch(other -> other.state().runs())
                && decision.undeclared().stream()
                        .filter(other -> other.component().equals(copy.component()))
                        .findFirst()
                        .equals(Optional.of(copy));
    }

    /**
     * Describes the failures that {@code qonnect resume APP} would retry, one sentence each. These are a roll-out that has stopped, components that have used up their retries, failures in individual clusters, moves with data, and missed service levels (latency or error limits).
     * An empty list means that there is nothing to resume.
     */
    public static List<String> failureMessages(Decision decision) {
        List<String> messages = new ArrayList<>();
        Rollout rollout = decision.rollout();
        if (rollout != null && RolloutPhase.of(decision).isResumable()) {
            messages.add("the roll-out of generation " + rollout.generation()
                    + (rollout.message() == null ? "" : ": " + rollout.message()));
        }
        decision.copies().stream()
                .filter(copy -> copy.state().runs())
                .flatMap(copy -> Stream.ofNullable(copy.hooks()))
                .flatMap(run -> Stream.ofNullable(run.failure()))
                .distinct()
                .forEach(messages::add);
        Set<String> leftAlone = new TreeSet<>();
        decision.pending().stream()
                .filter(one -> one.has(PendingReason.REPEATEDLY_FAILED))
                .forEach(p -> {
                    if (leftAlone.add(p.component())) {
                        messages.add(p.message());
                    }
                });
        decision.failures().forEach((component, places) -> {
            if (!leftAlone.contains(component)) {
                places.forEach((cluster, reason) -> messages.add(component + " in " + cluster + ": " + reason));
            }
        });
        decision.data().forEach((component, status) -> {
            PendingComponent pending = decision.pending(component);
            status.failures().stream()
                    .reduce((older, newer) -> newer)
                    .ifPresent(last -> messages.add("the move of " + component + " with its data to "
                            + last.destination() + ": " + last.message()));
            if (status.lastMove() != null
                    && status.transfer() == null
                    && pending != null
                    && pending.has(PendingReason.DATA_KEPT)) {
                messages.add("the move of " + component
                        + " with its data, whose pause is then predicted without the figures of its last move");
            }
        });
        decision.trials().forEach((component, trial) -> {
            if (!trial.phase().isArmed()) {
                messages.add(component + " missed its service level, and is not moved for it again");
            }
            trial.slow()
                    .keySet()
                    .forEach(cluster ->
                            messages.add(component + " in " + cluster + ": it missed its service level there"));
        });
        return messages;
    }
}
