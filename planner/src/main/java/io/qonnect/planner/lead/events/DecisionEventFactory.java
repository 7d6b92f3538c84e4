package io.qonnect.planner.lead.events;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.status.SlotMove;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the difference between two consecutive decisions as events. */
public final class DecisionEventFactory {
    private final String source;

    public DecisionEventFactory(String source) {
        this.source = source;
    }

    /**
     * Returns the events of a decision.
     *
     * @param reports returns the last report on a copy; null = there is none
     */
    public List<Event> eventsBetween(
            @Nullable Decision old, Decision next, Function<Copy, @Nullable ComponentReport> reports) {
        AppKey key = next.application();
        List<Event> events = new ArrayList<>();
        if (key == null) {
            return events;
        }
        Map<Slot, PendingComponent> pendingBefore = new HashMap<>();
        Map<Slot, Copy> copiesBefore = new HashMap<>();
        if (old != null) {
            old.pending().forEach(p -> pendingBefore.put(p.slot(), p));
            old.copies().forEach(c -> copiesBefore.put(placeOf(c), c));
        }
        pause(events, key, old == null ? null : old.pause(), next);
        next.trials().forEach((component, trial) -> addTrialEvents(events, key, component, old, trial, next));
        RolloutEventFactory.between(this, key, old, next, reports).ifPresent(events::add);
        events.addAll(DataEventFactory.between(this, old, next));
        next.runs().forEach((component, run) -> {
            Optional<String> before = Optional.ofNullable(old)
                    .flatMap(last -> last.waitingRun(component))
                    .map(JobRun::describeWait);
            if (run.waits() && run.plan() != null && !before.equals(Optional.of(run.describeWait()))) {
                events.add(event(
                        next.at(),
                        Severity.Normal,
                        EventReasons.START_PLANNED,
                        key,
                        component,
                        run.plan().cluster(),
                        run.explainWait(component)));
            }
        });
        SlotMove.between(old, next).forEach(move -> addMoveEvents(events, key, move, next));
        next.pending().stream()
                .filter(p -> !p.has(PendingReason.SPREAD_AWAITED)
                        && !DataEventFactory.covers(p)
                        && isNews(p, pendingBefore.get(p.slot())))
                .forEach(p -> events.add(event(
                        next.at(),
                        Severity.Warning,
                        code(p),
                        key,
                        p.component(),
                        p.slot().site(),
                        p.message())));
        next.copies().forEach(c -> copy(events, key, copiesBefore.get(placeOf(c)), c, next));
        addClaimEvents(events, key, old, next);
        next.copies().forEach(c -> addLostLabelEvent(events, key, copiesBefore.get(placeOf(c)), c, next));
        if (next.deleted() && (old == null || !old.deleted())) {
            events.add(event(
                    next.at(),
                    Severity.Normal,
                    EventReasons.DELETE_STARTED,
                    key,
                    null,
                    null,
                    key + " is being deleted"));
        }
        if (next.isLast()) {
            events.add(event(
                    next.at(),
                    Severity.Normal,
                    EventReasons.DELETED,
                    key,
                    null,
                    null,
                    "nothing of " + key + " is left"));
        }
        return SiteEventMerger.merge(events, old, next);
    }

    /** Returns a key for a copy that stays the same when its slot is renumbered. */
    private static Slot placeOf(Copy copy) {
        return Slot.site(copy.component(), copy.cluster());
    }

    private void pause(List<Event> events, AppKey key, @Nullable Pause before, Decision next) {
        Pause now = next.pause();
        if (before == null && now != null) {
            String text = key + " is paused" + AuthorNameSanitizer.by(now.author())
                    + ": changes by hand are not reverted, and only a failover moves it.";
            events.add(new Event(
                    next.at(),
                    Severity.Warning,
                    EventReasons.PAUSED,
                    source,
                    key.toString(),
                    null,
                    null,
                    text,
                    now.author(),
                    null));
        } else if (before != null && now == null && !next.deleted()) {
            events.add(event(
                    next.at(), Severity.Normal, EventReasons.UNPAUSED, key, null, null, key + " is no longer paused."));
        }
    }

    private void addTrialEvents(
            List<Event> events, AppKey key, String component, @Nullable Decision old, TrialMove now, Decision next) {
        TrialMove before = old == null ? null : old.trials().get(component);
        if (now.steps().isEmpty() || (before != null && before.steps().equals(now.steps()))) {
            return;
        }
        String code = switch (now.phase()) {
            case Trying, CannotMove, UNKNOWN -> EventReasons.SERVICE_LEVEL_MISSED;
            case Improved -> EventReasons.SERVICE_LEVEL_IMPROVED;
            case Unmeasured -> EventReasons.SERVICE_LEVEL_UNKNOWN;
            case NoBetter -> EventReasons.PLACE_NOT_THE_CAUSE;
            case Over -> EventReasons.SERVICE_LEVEL_MET;
        };
        boolean good = now.phase() == TrialMove.Phase.Improved || now.phase() == TrialMove.Phase.Over;
        String step = now.steps().getLast();
        events.add(event(next.at(), good ? Severity.Normal : Severity.Warning, code, key, component, null, step));
    }

    private static String code(PendingComponent pending) {
        if (pending.has(PendingReason.IN_FORCE) || pending.has(PendingReason.PAUSED)) {
            return EventReasons.MOVE_WAITS;
        }
        return Stream.of(
                        PendingReason.KEY_MISSING.code(),
                        PendingComponent.NO_AGENT_KEY,
                        PendingReason.SECRETS_WITHHELD.code(),
                        PendingReason.FENCE_AWAITED.code(),
                        PendingReason.DATA_KEPT.code())
                .filter(pending::has)
                .findFirst()
                .orElse(EventReasons.UNSCHEDULABLE);
    }

    private void addMoveEvents(List<Event> events, AppKey key, SlotMove move, Decision next) {
        ClusterChoice now = move.choice();
        String why = now.why().isEmpty()
                ? now.component() + " -> " + now.cluster()
                : now.why().get(0);
        events.add(event(
                next.at(), Severity.Normal, EventReasons.PLACEMENT_DECIDED, key, now.component(), now.cluster(), why));
        if (move.from() == null || next.transfer(now.component()) != null) {
            return;
        }
        boolean stranded = next.copiesOf(now.slot()).stream().anyMatch(c -> c.state() == CopyState.Stranded);
        String text = now.component() + " goes from " + move.from() + " to " + now.cluster();
        events.add(
                stranded
                        ? event(
                                next.at(),
                                Severity.Warning,
                                EventReasons.FAILOVER_STARTED,
                                key,
                                now.component(),
                                now.cluster(),
                                text)
                        : event(
                                next.at(),
                                Severity.Normal,
                                EventReasons.MOVE_STARTED,
                                key,
                                now.component(),
                                now.cluster(),
                                text));
    }

    private void addLostLabelEvent(List<Event> events, AppKey key, @Nullable Copy old, Copy now, Decision next) {
        if (old != null && !old.lostLabels().containsAll(now.lostLabels())) {
            String text = now.component() + " stays in " + now.cluster() + ", although the nodes there no longer share "
                    + String.join(", ", now.lostLabels())
                    + ". Declare the label for the cluster: with that value to keep the copy, or with another to end it";
            events.add(event(
                    next.at(),
                    Severity.Warning,
                    EventReasons.SITE_LABEL_LOST,
                    key,
                    now.component(),
                    now.cluster(),
                    text));
        }
    }

    private void copy(List<Event> events, AppKey key, @Nullable Copy old, Copy now, Decision next) {
        CopyState before = old == null ? null : old.state();
        // a Retired copy with a task takes part in a move, and is not being removed
        if (before == now.state() || (now.state() == CopyState.Retired && now.data() != null)) {
            return;
        }
        String code = switch (now.state()) {
            case Serving -> before == CopyState.Stranded ? EventReasons.COPY_RETURNED : EventReasons.COPY_SERVING;
            case Stranded -> EventReasons.COPY_STRANDED;
            case Draining -> EventReasons.COPY_DRAINING;
            case Retired -> before == CopyState.Draining ? EventReasons.MOVE_COMPLETED : EventReasons.COPY_RETIRED;
            case Preparing, UNKNOWN -> "";
        };
        if (!code.isEmpty()) {
            Severity severity = now.state() == CopyState.Stranded ? Severity.Warning : Severity.Normal;
            String text = now.component() + " in " + now.cluster() + " " + words(now.state()) + ": " + now.reason();
            events.add(event(next.at(), severity, code, key, now.component(), now.cluster(), text));
        }
    }

    /**
     * Adds events for volume claims that a component left behind, and for earlier claims found where a component starts
     * again.
     */
    private void addClaimEvents(List<Event> events, AppKey key, @Nullable Decision old, Decision next) {
        List<RetainedVolumeClaims> before = old == null ? List.of() : old.kept();
        Set<RetainedVolumeClaims> known = Set.copyOf(before);
        for (RetainedVolumeClaims left : next.kept()) {
            if (!known.contains(left) && !next.isOldCopy(left) && next.transfer(left.component()) == null) {
                String text = left.component() + " left its data in " + left.cluster() + ", in its PVCs "
                        + left.claims() + ": they stay until it is deleted";
                events.add(event(
                        next.at(),
                        Severity.Normal,
                        EventReasons.DATA_LEFT,
                        key,
                        left.component(),
                        left.cluster(),
                        text));
            }
        }
        Set<Slot> running = before.isEmpty()
                ? Set.of()
                : next.copies().stream()
                        .filter(copy -> copy.state().runs())
                        .map(DecisionEventFactory::placeOf)
                        .collect(Collectors.toSet());
        for (RetainedVolumeClaims left : before) {
            if (running.contains(Slot.site(left.component(), left.cluster()))
                    && !next.data().containsKey(left.component())) {
                String home = old == null ? null : old.homes().get(left.component());
                String text = left.component() + " starts in " + left.cluster()
                        + " with the data that it left there, in its PVCs " + left.claims()
                        + (home == null || home.equals(left.cluster())
                                ? ""
                                : ". That data is outdated: the newest is in " + home);
                events.add(event(
                        next.at(),
                        Severity.Warning,
                        EventReasons.DATA_FOUND,
                        key,
                        left.component(),
                        left.cluster(),
                        text));
            }
        }
    }

    public Event event(
            Instant at,
            Severity severity,
            String reason,
            @Nullable AppKey application,
            @Nullable String component,
            @Nullable String cluster,
            String message) {
        return Event.of(
                at,
                severity,
                reason,
                source,
                application == null ? null : application.toString(),
                component,
                cluster,
                message);
    }

    /**
     * Returns the event that records who ran {@code qonnect resume}; empty if the author is unknown.
     *
     * @param application the resumed application; null = the command allowed failovers again after a mass failure
     */
    public List<Event> resumed(Instant at, @Nullable AppKey application, @Nullable String author) {
        if (author == null) {
            return List.of();
        }
        String key = application == null ? null : application.toString();
        String what = key == null ? "The mass-failure stop is ended" : key + " is resumed";
        return List.of(new Event(
                at,
                Event.Severity.Normal,
                EventReasons.RESUMED,
                source,
                key,
                null,
                null,
                what + AuthorNameSanitizer.by(author) + ".",
                author,
                null));
    }

    /** Returns the event for an order to a roll-out. */
    public Event steered(Instant at, OperatorOrder order, @Nullable String author) {
        String what = switch (order.kind()) {
            case SkipSite -> order.cluster() + " is taken out of the waves";
            case PromoteFully -> "The remaining waves are skipped";
            default -> "The soak of the wave is ended";
        };
        return new Event(
                at,
                Event.Severity.Normal,
                EventReasons.ROLLOUT_STEERED,
                source,
                String.valueOf(order.application()),
                null,
                order.cluster(),
                what + AuthorNameSanitizer.by(author) + ".",
                author,
                null);
    }

    private static boolean isNews(PendingComponent now, @Nullable PendingComponent before) {
        return before == null || !(now.equals(before) || now.isRewordingOf(before));
    }

    /** Says what has become of a copy, as the predicate of a sentence. */
    private static String words(CopyState state) {
        return switch (state) {
            case Preparing, UNKNOWN -> "starts";
            case Serving -> "serves";
            case Stranded -> "is out of reach";
            case Draining -> "gets no new calls";
            case Retired -> "is being removed";
        };
    }
}
