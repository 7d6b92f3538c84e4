package io.qonnect.planner.lead.events;

import io.qonnect.kb.data.CompletedTransfer;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.MoveEstimate;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what has happened to the data of one component between two decisions, as events. */
final class DataEventFactory {
    private final DecisionEventFactory factory;
    private final Decision old;
    private final Decision next;
    private final String name;
    private final DataStatus before;
    private final DataStatus now;
    private final List<Event> events = new ArrayList<>();

    private DataEventFactory(DecisionEventFactory factory, Decision old, Decision next, String name) {
        this.factory = factory;
        this.old = old;
        this.next = next;
        this.name = name;
        this.before = old.data().getOrDefault(name, DataStatus.NONE);
        this.now = next.data().getOrDefault(name, DataStatus.NONE);
    }

    static List<Event> between(DecisionEventFactory factory, @Nullable Decision old, Decision next) {
        return old == null || next.deleted()
                ? List.of()
                : old.data().keySet().stream()
                        .flatMap(name -> new DataEventFactory(factory, old, next, name).describe().stream())
                        .toList();
    }

    /** Whether the events of this class tell why a component is Pending. */
    static boolean covers(PendingComponent pending) {
        return pending.awaitsDataMove() || pending.has(PendingReason.DATA_MOVE_FAILED);
    }

    private List<Event> describe() {
        Transfer earlier = before.transfer();
        Transfer move = now.transfer();
        if (earlier != null && move != null && earlier.id().equals(move.id())) {
            if (move.goesBack() && !earlier.goesBack()) {
                add(
                        Severity.Warning,
                        EventReasons.DATA_MOVE_FAILED,
                        move.source(),
                        name + " goes back to " + move.destination() + " with its data: " + move.cause());
            } else if (move.stopsComponent() && !earlier.stopsComponent()) {
                add(
                        Severity.Normal,
                        EventReasons.DATA_MOVING,
                        move.source(),
                        name + " is stopped in " + move.source() + " while its last changes go to " + move.destination()
                                + " (" + MoveEstimate.of(move).describe() + ")");
            }
            return events;
        }
        if (earlier != null && earlier.hasCommitted()) {
            addArrival(earlier);
        } else if (earlier != null) {
            addAbandonment(earlier);
        }
        if (move != null) {
            add(
                    Severity.Normal,
                    EventReasons.DATA_MOVE_STARTED,
                    move.destination(),
                    name + " begins to move with its data from " + move.source() + " to " + move.destination() + " ("
                            + MoveEstimate.of(move).describe() + "): " + move.cause());
        }
        before.leftovers().stream()
                .filter(left -> left.failures() == 0)
                .flatMap(left -> Stream.ofNullable(left.cluster()))
                .forEach(this::addExpiry);
        return events;
    }

    private void addArrival(Transfer move) {
        Copy started = next.copy(name, move.destination());
        if (started == null || started.state() != CopyState.Serving) {
            add(
                    Severity.Warning,
                    EventReasons.DATA_MOVE_FAILED,
                    move.destination(),
                    name + " has not started in " + move.destination()
                            + ". All its data is there, so it runs in another cluster only after a further move");
            return;
        }
        if (move.goesBack()) {
            add(
                    Severity.Normal,
                    EventReasons.DATA_MOVE_WITHDRAWN,
                    move.destination(),
                    name + " serves in " + move.destination() + " again, with all its data");
            return;
        }
        CompletedTransfer figures = now.lastMove();
        add(
                Severity.Normal,
                EventReasons.DATA_MOVE_COMPLETED,
                move.destination(),
                (figures == null
                                ? name + " has moved with its data to " + move.destination()
                                : name + " " + figures.describe())
                        + now.leftovers().stream()
                                .filter(left -> move.source().equals(left.cluster()))
                                .map(left -> ". Its old PVCs in " + move.source() + " stay until "
                                        + left.until().truncatedTo(ChronoUnit.SECONDS))
                                .findFirst()
                                .orElse(""));
    }

    private void addAbandonment(Transfer move) {
        if (!now.failures().isEmpty() && !now.failures().equals(before.failures())) {
            add(
                    Severity.Warning,
                    EventReasons.DATA_MOVE_FAILED,
                    move.destination(),
                    now.describeFailure(name, move.source()));
            return;
        }
        String givenUp = "the move of " + name + " to " + move.destination() + " is given up"
                + (move.source().equals(next.homes().get(name)) ? ", and its data stays in " + move.source() : "");
        DecisionTrigger trigger = next.trigger();
        // the trigger has the reason, unless the decision has an earlier cause
        add(
                Severity.Normal,
                EventReasons.DATA_MOVE_WITHDRAWN,
                move.destination(),
                trigger == null ? givenUp : givenUp + ": " + trigger.detail());
    }

    private void addExpiry(String cluster) {
        if (discards(next, cluster) && !discards(old, cluster)) {
            add(
                    Severity.Normal,
                    EventReasons.OLD_CLAIMS_EXPIRED,
                    cluster,
                    "the old PVCs of " + name + " in " + cluster + " are no longer needed, and are being deleted");
        }
    }

    private boolean discards(Decision decision, String cluster) {
        return Optional.ofNullable(decision.copy(name, cluster))
                .map(Copy::data)
                .filter(task -> task.kind() == DataTask.Kind.Discard)
                .isPresent();
    }

    private void add(Severity severity, String reason, String cluster, String message) {
        events.add(factory.event(next.at(), severity, reason, next.application(), name, cluster, message));
    }
}
